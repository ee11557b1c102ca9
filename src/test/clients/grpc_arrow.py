"""Checks Arrow responses. GrpcPageIT appends this to the examples of docs/api/grpc.md."""
import urllib.request

import pyarrow


def check(stub, pb, frame, rows, days, port):
    assert list(rows['air_temperature[Cel]'].dropna()) == [5, 10], rows
    assert days[['period', 'min', 'max']].values.tolist() == [['2018-03-17', 5, 10]], days

    # The last row is a peer's, and has columns that no earlier one has.
    messages = list(stub.Query(pb.QueryRequest(arrow=True)))
    assert max(m.ByteSize() for m in messages) < 1e6 < sum(m.ByteSize() for m in messages)
    assert messages[-1].end.sources
    everything = frame(messages)
    assert len(everything) == 40_003
    assert everything['RELH'].dropna().to_dict() == {40_002: 55.5}
    assert 'très tard' in list(everything.iloc[-1])

    kslc = pb.Selection(stations=['KSLC'])
    assert list(frame(stub.Latest(pb.LatestRequest(selection=kslc, arrow=True)))['RELH']) == [55.5]
    assert list(frame(stub.Query(pb.QueryRequest(history=True, arrow=True)))['source']) == ['rows.csv'] * 2

    for query, request in [
            ('stats.arrow?var=TMPF&stat=max,max_time&every=10min',
             dict(variables=['TMPF'], statistics=['max', 'max_time'], every='10min')),
            ('indices.arrow?index=FD,TXx&every=month', dict(indices=['FD', 'TXx'], every='month'))]:
        with urllib.request.urlopen(f'http://127.0.0.1:{port}/{query}') as response:
            expected = pyarrow.ipc.open_stream(response.read()).read_pandas()
        assert frame(stub.Stats(pb.StatsRequest(arrow=True, **request))).equals(expected), query

    for method, request, count in [(stub.Query, pb.QueryRequest, 2), (stub.Stats, pb.StatsRequest, 1)]:
        local = dict(variables=['TMPF'], scope=pb.SCOPE_LOCAL, explain={})
        hits = stub.Status(pb.StatusRequest()).cache.hits
        for _ in range(3):
            assert not any(m.arrow for m in list(method(request(**local))))
            messages = list(method(request(arrow=True, **local)))
            assert len(frame(messages)) == count and not messages[-1].end.notices
        assert stub.Status(pb.StatusRequest()).cache.hits > hits + 2

        messages = list(method(request(selection={'stations': ['KSLX']}, arrow=True, **local)))
        assert list(frame(messages)['station']) == []
        assert 'KSLX' in messages[-1].end.notices[0] and len(messages[-1].arrow) == 8
