@echo off
rem Launcher for Windows: java -jar mesohub.jar with suitable JVM options. Add its folder to the PATH.
rem   MESOHUB_JAR    the jar (default: mesohub.jar beside this file, else target\mesohub.jar of the clone)
rem   MESOHUB_JAVA   options of the JVM, such as -Xmx1g
rem   JAVA_HOME      Java 25 or newer (default: the java on the PATH)
setlocal
set "jar=%~dp0mesohub.jar"
if not exist "%jar%" set "jar=%~dp0..\target\mesohub.jar"
if defined MESOHUB_JAR set "jar=%MESOHUB_JAR%"
if not exist "%jar%" goto missing
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
rem A node that has run out of memory exits, so that its supervisor restarts it.
set "options=-XX:+ExitOnOutOfMemoryError"
rem With the default limits for inlining, the optimizing compiler is busy for minutes on two cores, while queries run in slow code.
set "options=%options% -XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=700"
rem Without this, the JVM warns of libraries that use Unsafe.
set "options=%options% --sun-misc-unsafe-memory-access=allow"
"%java%" %options% %MESOHUB_JAVA% -jar "%jar%" %*
exit /b %errorlevel%

:missing
echo mesohub: "%jar%" not found: build it, or set MESOHUB_JAR 1>&2
exit /b 2
