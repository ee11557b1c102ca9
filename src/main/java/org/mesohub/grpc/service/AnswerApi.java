package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.util.concurrent.Callable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.Answers;
import org.mesohub.proto.v1.ForgetAnswerRequest;
import org.mesohub.proto.v1.ListAnswersRequest;
import org.mesohub.proto.v1.ListAnswersResponse;
import org.mesohub.proto.v1.SetAnswersRequest;
import org.mesohub.proto.v1.SettingChange;
import org.mesohub.query.local.ApiErrors;

/** Serves {@code mesohub.v1.AnswerService}. */
@Internal
public record AnswerApi(Vertx vertx, RememberedAnswers answers) {
  public Service service(ServiceContext context) {
    return context
        .service(Answers.getDescriptor().findServiceByName("AnswerService"))
        .unary("List", Right.READ, ListAnswersRequest.parser(), this::list)
        .unary("Set", Right.PUT, SetAnswersRequest.parser(), this::set)
        .unary(
            "Forget",
            Right.PUT,
            ForgetAnswerRequest.parser(),
            (by, request) -> change(() -> answers.forget(scope(by), request.getId())))
        .build();
  }

  private Future<ListAnswersResponse> list(Principal by, ListAnswersRequest request) {
    var found = answers.list(scope(by), request.getNetwork());
    return Future.succeededFuture(ListAnswersResponse.newBuilder().addAllAnswers(found).build());
  }

  private Future<SettingChange> set(Principal by, SetAnswersRequest request) {
    String lines = String.join("\n", request.getLinesList());
    return change(() -> answers.setFields(scope(by), request.getNetwork(), lines));
  }

  private Future<SettingChange> change(Callable<String> change) {
    return ApiErrors.translated(vertx.executeBlocking(change, false))
        .map(text -> SettingChange.newBuilder().setText(text).build());
  }

  static NetworkScope scope(Principal by) {
    NetworkScope scope = by.caller().scope();
    if (scope.publicOnly()
        || (by.rights().contains(Right.PEER) && !by.rights().contains(Right.ADMIN))) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "peers and anonymous readers have no access to remembered answers and sensor records; send a user's token");
    }
    return scope;
  }
}
