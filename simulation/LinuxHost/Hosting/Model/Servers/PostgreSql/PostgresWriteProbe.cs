// The server counts the rows that a session changes, also within functions and triggers. The probe reads that count before and after the
// statements, in their transaction. It has its own statement and portal, so those of the client remain.

using System.Buffers.Binary;
using System.Runtime.InteropServices;
using SimGraph.Rules.Calls;
using static SimGraph.Hosting.Model.Servers.PostgreSql.PostgresFrames;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Learns whether a query such as <c>SELECT transfer(1, 2)</c> changes rows.</summary>
/// <param name="request">The call with both queries of the probe.</param>
/// <param name="ownParses">Their positions among its Parse messages.</param>
internal sealed class PostgresWriteProbe(byte[] request, int[] ownParses) : IWriteProbe
{
    private const string Name = "simgraph probe";
    private const string Sql = "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_catalog.pg_stat_xact_user_tables";
    private const char ParseComplete = '1', CloseComplete = '3', DataRow = 'D', Error = 'E';

    private readonly List<byte> _message = [];
    private readonly List<byte[]> _counts = [];
    private int _parses;
    private int _awaitedCloses;
    private bool _isOwnMessage;

    public byte[] Request => request;

    public bool HasWritten => _counts is [var before, var after] && !before.AsSpan().SequenceEqual(after);

    /// <summary>Returns null if the call has several transactions, between which the server may reset its count.</summary>
    public static PostgresWriteProbe? Around(ReadOnlySpan<byte> call, int start, int end)
    {
        if (CountOf('S', call[..end]) > 0)
        {
            return null;
        }

        byte[] query =
        [
            .. Create('P', $"{Name}\0{Sql}\0\0\0"), .. Create('B', $"{Name}\0{Name}\0\0\0\0\0\0\0"), .. Create('E', $"{Name}\0\0\0\0\0"),
            .. Create('C', $"P{Name}\0"), .. Create('C', $"S{Name}\0"),
        ];
        return new PostgresWriteProbe(
            [.. call[..start], .. query, .. call[start..end], .. query, .. call[end..]],
            [CountOf('P', call[..start]), CountOf('P', call[..end]) + 1]);
    }

    public byte[] Filter(ReadOnlySpan<byte> bytes)
    {
        List<byte> passed = [];
        foreach (byte next in bytes)
        {
            if (_message is [])
            {
                _isOwnMessage = Begin((char)next);
            }

            if (!_isOwnMessage)
            {
                passed.Add(next);
            }

            Append(next);
        }

        return [.. passed];
    }

    private static int CountOf(char type, ReadOnlySpan<byte> bytes) => In(bytes).Count(frame => frame.Type == type);

    /// <summary>Returns whether the next message answers the probe.</summary>
    private bool Begin(char type)
    {
        if (type == ParseComplete && ownParses.Contains(_parses++))
        {
            _awaitedCloses = 2;
        }
        else if (type == Error)
        {
            // The server skips the rest of the probe.
            (_awaitedCloses, _parses) = (0, ownParses[^1] + 1);
        }

        bool isOwn = _awaitedCloses > 0;
        if (isOwn && type == CloseComplete)
        {
            _awaitedCloses--;
        }

        return isOwn;
    }

    private void Append(byte next)
    {
        _message.Add(next);
        ReadOnlySpan<byte> message = CollectionsMarshal.AsSpan(_message);
        if (message.Length < HeaderBytes || message.Length <= BinaryPrimitives.ReadInt32BigEndian(message[1..]))
        {
            return;
        }

        if (_isOwnMessage && message[0] == DataRow)
        {
            _counts.Add([.. message]);
        }

        _message.Clear();
    }
}
