package org.mesohub.format.binary.netcdf;

import static org.mesohub.format.binary.netcdf.NetcdfTableReader.DECODING;

import io.jhdf.HdfFile;
import io.jhdf.api.Node;
import io.jhdf.dataset.DatasetBase;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.message.AttributeMessage;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Type;
import org.mesohub.format.binary.netcdf.Header.Variable;

/**
 * Describes the root group of a netCDF-4 file as a classic header. Dimensions are HDF5's dimension
 * scales, and a string is a text with a dimension of one character.
 */
final class Hdf5Header {
  private static final String ONLY_DIMENSION = "This is a netCDF dimension but not";

  /** Marks a variable that has the name of a dimension without being its coordinate. */
  private static final String NO_COORDINATE = "_nc4_non_coord_";

  private static final Dimension STRING = new Dimension("", 1);

  private final HdfBackingStorage storage;
  private final Hdf5Heap heap;
  private final Map<Long, String> namesByAddress = new HashMap<>();
  private final Map<String, Long> lengths = new HashMap<>();
  private long attributeBytes;

  /** By the name of their variable. */
  final Map<String, DatasetBase> datasets = new HashMap<>();

  final Header header;

  Hdf5Header(HdfFile file, Hdf5Heap heap, RowSink sink) {
    this.storage = file.getHdfBackingStorage();
    this.heap = heap;
    Map<String, Node> children = DECODING.call(() -> new TreeMap<>(file.getChildren()));
    Map<DatasetBase, List<String>> axes = new LinkedHashMap<>();
    var skipped = new ArrayList<String>();
    children.forEach((name, node) -> {
      if (node instanceof DatasetBase data
          && DECODING.call(() -> Hdf5Datasets.tableType(data.getDataType()) != null)) {
        namesByAddress.put(data.getAddress(), name);
        axes.put(data, List.of());
      } else {
        skipped.add(name);
      }
    });
    axes.replaceAll((data, none) -> DECODING.call(() -> axes(data)));
    var variables = new ArrayList<Variable>();
    axes.forEach((data, names) -> {
      Variable variable = DECODING.call(() -> variable(data, names));
      if (!variable.text("NAME").startsWith(ONLY_DIMENSION)) {
        variables.add(variable);
        datasets.put(variable.name(), data);
      }
      sink.checkpoint(0);
    });
    var texts = new HashMap<String, String>();
    DECODING.call(() -> attributes(file, texts));
    this.header = new Header(0, variables, texts);
    if (!skipped.isEmpty()) {
      sink.warn("skipped netCDF groups and user-defined types: " + NetcdfTable.list(skipped));
    }
  }

  /** The names of a dataset's dimensions. An unlimited one is as long as its longest variable. */
  private List<String> axes(DatasetBase data) {
    long[] size = data.getDimensionsAsLong();
    AttributeMessage scales =
        Hdf5Attributes.of(storage, data.getAddress()).stream()
            .filter(one -> one.getName().equals("DIMENSION_LIST"))
            .findFirst()
            .orElse(null);
    var names = new ArrayList<String>();
    for (int i = 0; i < size.length; i++) {
      String name = i == 0 ? data.getName() : data.getName() + "_" + i;
      if (scales != null) {
        name = namesByAddress.getOrDefault(heap.address(element(scales, i)), name);
      }
      if (size[i] < 0 || size[i] > Integer.MAX_VALUE) {
        throw DECODING.damaged("the dimension " + ArchiveMembers.label(name) + " is too long");
      }
      lengths.merge(name, size[i], Math::max);
      names.add(name);
    }
    return names;
  }

  private static ByteBuffer element(AttributeMessage attribute, int index) {
    int bytes = attribute.getDataType().getSize();
    return attribute.getDataBuffer().slice(index * bytes, bytes);
  }

  private Variable variable(DatasetBase data, List<String> axes) {
    var dimensions = new ArrayList<Dimension>();
    axes.forEach(name -> dimensions.add(new Dimension(name, lengths.getOrDefault(name, 0L))));
    Type type = Objects.requireNonNull(Hdf5Datasets.tableType(data.getDataType()));
    if (type == Type.CHAR && (data.getDataType().getSize() > 1 || axes.isEmpty())) {
      dimensions.add(STRING);
    }
    var texts = new HashMap<String, String>();
    Map<String, List<Number>> numbers = attributes(data, texts);
    return new Variable(
        data.getName().replace(NO_COORDINATE, ""), dimensions, type, texts, numbers, 0);
  }

  /** Adds the attributes that are texts to a map, and returns those that are numbers. */
  private Map<String, List<Number>> attributes(Node node, Map<String, String> texts) {
    var numbers = new HashMap<String, List<Number>>();
    for (AttributeMessage attribute : Hdf5Attributes.of(storage, node.getAddress())) {
      DataType stored = attribute.getDataType();
      Type type = Hdf5Datasets.tableType(stored);
      if (type == null || attribute.getDataBuffer() == null) {
        continue;
      }
      var words = new ArrayList<String>();
      var values = new ArrayList<Number>();
      for (int i = 0;
          i < Math.min(attribute.getDataSpace().getTotalLength(), Header.NUMBERS_MAX);
          i++) {
        ByteBuffer element = element(attribute, i);
        if (type == Type.CHAR) {
          words.add(Hdf5Datasets.text(stored, element, heap));
        } else {
          values.add(type.attribute(Hdf5Datasets.number(type, stored, element, 0)));
        }
        attributeBytes += type == Type.CHAR ? words.get(i).length() : type.bytes;
        if (attributeBytes > Header.BYTES_MAX) {
          throw Header.damaged("has attributes that exceed the header size limit");
        }
      }
      if (type == Type.CHAR) {
        texts.put(attribute.getName(), String.join(" ", words));
      } else {
        numbers.put(attribute.getName(), values);
      }
    }
    return numbers;
  }
}
