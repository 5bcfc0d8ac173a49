using System.Buffers;
using System.Text;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>The bytes of one direction of a connection, and the events that carried them.</summary>
internal sealed class SentBytes
{
    private readonly ArrayBufferWriter<byte> _bytes = new();
    private readonly List<int> _ends = [];
    private readonly List<long> _events = [];

    public ReadOnlySpan<byte> Bytes => _bytes.WrittenSpan;

    /// <summary>For each event, the offset after its last byte.</summary>
    public IReadOnlyList<int> Ends => _ends;

    /// <summary>The numbers of the events, in order.</summary>
    public IReadOnlyList<long> Events => _events;

    public void Add(long number, string payload)
    {
        Encoding.Latin1.GetBytes(payload, _bytes);
        _ends.Add(_bytes.WrittenCount);
        _events.Add(number);
    }

    /// <summary>Returns the position of the event that carried the byte before an offset, or of the last event.</summary>
    public int IndexAt(int end)
    {
        int index = _ends.BinarySearch(end);
        return Math.Min(index < 0 ? ~index : index, _ends.Count - 1);
    }

    /// <summary>Returns how many bytes were sent before an event.</summary>
    public int LengthBefore(long number)
    {
        int index = _events.BinarySearch(number);
        index = index < 0 ? ~index : index;
        return index == 0 ? 0 : _ends[index - 1];
    }

    /// <summary>Takes these bytes as plaintext, and returns the same bytes with the sends that carried them in encrypted form.</summary>
    public SentBytes CarriedBy(SentBytes wire)
    {
        List<int> records = [.. TlsProtocol.RecordsOf(wire.Bytes).Select(record => record.End)];
        var carried = new SentBytes();
        carried._bytes.Write(Bytes);
        carried._ends.AddRange(_ends);
        int end = 0;
        for (int i = 0; i < _ends.Count; i++)
        {
            // Ciphertext is at least as long as its plaintext, and ends with a record.
            end = Math.Max(end, wire.LengthBefore(_events[i])) + _ends[i] - (i > 0 ? _ends[i - 1] : 0);
            int record = records.BinarySearch(end);
            end = record < 0 && ~record < records.Count ? records[~record] : end;
            carried._events.Add(end <= wire.Bytes.Length ? wire._events[wire.IndexAt(end)] : _events[i]);
        }

        return carried;
    }
}
