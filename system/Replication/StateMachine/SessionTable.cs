// Client sessions make a retried write take effect once (Ongaro, "Consensus: Bridging Theory and Practice", section 6.3). The table is part
// of the replicated state: evictions and the answers to duplicates depend only on the log, never on time. It is held in memory in LRU
// order, and each change goes into the batch of the log entry that caused it, so that it reaches the tree atomically with that entry's
// effects. The last result of each session is only in the tree: all of them together can take hundreds of megabytes, and only a duplicate
// request needs one.

using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.StateMachine;

/// <summary>Bounded table of client sessions. Not thread-safe, except for <see cref="Expects"/>.</summary>
internal sealed class SessionTable(int sessionsMax)
{
    private const long SessionSeed = 3;

    // Last used and last request; the result follows.
    private const int HeadBytes = 16;

    // Status, and an outcome with a value for each operation.
    private const int ResultBytesMax = 4 + (GraphLimits.OperationsPerCommandMax * 9);

    [LongLived(RetentionReason.Data)]
    private readonly Dictionary<ulong, ClientSession> _sessions = [];

    private readonly XxHash128 _hash = new(SessionSeed);
    private byte[] _value = new byte[256];
    private ClientSession? _oldest;
    private ClientSession? _newest;

    public int Count => _sessions.Count;

    /// <summary>Order-independent hash of the table, computed like the graph's digest.</summary>
    public UInt128 Digest { get; private set; }

    /// <summary>Reads the table that a tree holds.</summary>
    /// <exception cref="FormatException">The stored table is not valid at the applied index.</exception>
    public static async Task<SessionTable> LoadAsync(
        LsmTree tree, int sessionsMax, ulong appliedIndex, CancellationToken cancellationToken)
    {
        var table = new SessionTable(sessionsMax);
        var found = new List<ClientSession>();
        await using (LsmCursor cursor = tree.OpenCursor(LsmRange.Prefix(StateKeys.Sessions), at: null))
        {
            await cursor.MoveToFirstAsync(cancellationToken);
            while (cursor.IsValid)
            {
                found.Add(table.Decode(cursor.Key.Span, cursor.Value.Span));
                await cursor.MoveNextAsync(cancellationToken);
            }
        }

        if (found.Count > sessionsMax)
        {
            throw new FormatException(
                $"there are {found.Count} sessions, and this member is configured for {sessionsMax}: configure all members alike");
        }

        found.Sort(static (left, right) => left.LastUsed.CompareTo(right.LastUsed));
        foreach (ClientSession session in found)
        {
            if (session.Id == 0 || session.Id > session.LastUsed || session.LastUsed > appliedIndex
                || session.LastUsed <= (table._newest?.LastUsed ?? 0))
            {
                throw new FormatException(
                    $"session {session.Id} was last used at {session.LastUsed}, which is impossible at index {appliedIndex}");
            }

            table.Add(session);
        }

        return table;
    }

    /// <summary>Reads the encoded result of a session's last request; empty before the first.</summary>
    public static async Task<byte[]> ReadResultAsync(LsmTree tree, ClientSession session, CancellationToken cancellationToken)
    {
        byte[] key = new byte[StateKeys.SessionBytes];
        StateKeys.WriteSession(key, session.Id);
        LsmValue stored = await tree.GetAsync(key, at: null, cancellationToken);
        Invariant.Check(stored.Found, "every open session is in the tree");
        return stored.Value[HeadBytes..].ToArray();
    }

    /// <summary>The session, or null when it was never opened or is evicted.</summary>
    public ClientSession? Find(ulong id) => _sessions.GetValueOrDefault(id);

    /// <summary>Whether a session's request would be applied if it arrived now.</summary>
    public bool Expects(ulong session, ulong request)
    {
        lock (_sessions)
        {
            return _sessions.TryGetValue(session, out ClientSession? open) && request > open.LastRequest;
        }
    }

    /// <summary>Opens a session. True if that evicted the least recently used one.</summary>
    public bool Open(ulong id, WriteBatch batch)
    {
        bool evict = _sessions.Count == sessionsMax;
        if (evict)
        {
            Evict(batch);
        }

        var session = new ClientSession(id);
        Add(session);
        UpdateDigest(session, result: []);
        Keep(session, result: [], batch);
        return evict;
    }

    /// <summary>Marks the session as used by the log entry with this index.</summary>
    public void Touch(ClientSession session, ulong index, ReadOnlySpan<byte> lastResult, WriteBatch batch)
    {
        Unlink(session);
        session.LastUsed = index;
        Append(session);
        UpdateDigest(session, lastResult);
        Keep(session, lastResult, batch);
    }

    /// <summary>Records a request and its result, for the log entry with this index.</summary>
    public void Record(ClientSession session, ulong index, ulong request, ReadOnlyMemory<byte> result, WriteBatch batch)
    {
        lock (_sessions)
        {
            session.LastRequest = request;
        }

        Touch(session, index, result.Span, batch);
    }

    private ClientSession Decode(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        ulong id = StateKeys.ReadSession(key);
        if (value.Length < HeadBytes)
        {
            throw new FormatException($"session {id} has {value.Length} bytes");
        }

        ClientSession session = new(id)
        {
            LastUsed = BinaryPrimitives.ReadUInt64LittleEndian(value),
            LastRequest = BinaryPrimitives.ReadUInt64LittleEndian(value[sizeof(ulong)..]),
        };
        ReadOnlySpan<byte> result = value[HeadBytes..];
        if (result.Length > ResultBytesMax || result.IsEmpty != (session.LastRequest == 0))
        {
            throw new FormatException($"session {id} has a result that does not match its last request");
        }

        if (!result.IsEmpty)
        {
            // Decoded only to validate it: a duplicate must never be answered with garbage.
            ClientResult.Decode(result);
        }

        UpdateDigest(session, result);
        return session;
    }

    private void Keep(ClientSession session, ReadOnlySpan<byte> result, WriteBatch batch)
    {
        int length = HeadBytes + result.Length;
        if (_value.Length < length)
        {
            _value = new byte[length];
        }

        BinaryPrimitives.WriteUInt64LittleEndian(_value, session.LastUsed);
        BinaryPrimitives.WriteUInt64LittleEndian(_value.AsSpan(sizeof(ulong)), session.LastRequest);
        result.CopyTo(_value.AsSpan(HeadBytes));
        Span<byte> key = stackalloc byte[StateKeys.SessionBytes];
        StateKeys.WriteSession(key, session.Id);
        batch.Put(key, _value.AsSpan(0, length));
    }

    private void Add(ClientSession session)
    {
        lock (_sessions)
        {
            Invariant.Check(_sessions.TryAdd(session.Id, session), "a log entry opens one session");
        }

        Append(session);
    }

    private void Evict(WriteBatch batch)
    {
        Invariant.Check(_oldest is not null, "a full session table has an oldest session");
        ClientSession evicted = _oldest;
        lock (_sessions)
        {
            _sessions.Remove(evicted.Id);
        }

        Unlink(evicted);
        Digest = unchecked(Digest - evicted.Digest);
        Span<byte> key = stackalloc byte[StateKeys.SessionBytes];
        StateKeys.WriteSession(key, evicted.Id);
        batch.Delete(key);
    }

    private void Append(ClientSession session)
    {
        session.Older = _newest;
        session.Newer = null;
        if (_newest is null)
        {
            _oldest = session;
        }
        else
        {
            _newest.Newer = session;
        }

        _newest = session;
    }

    private void Unlink(ClientSession session)
    {
        if (session.Older is null)
        {
            _oldest = session.Newer;
        }
        else
        {
            session.Older.Newer = session.Newer;
        }

        if (session.Newer is null)
        {
            _newest = session.Older;
        }
        else
        {
            session.Newer.Older = session.Older;
        }
    }

    private void UpdateDigest(ClientSession session, ReadOnlySpan<byte> result)
    {
        Span<byte> numbers = stackalloc byte[sizeof(ulong) + HeadBytes];
        BinaryPrimitives.WriteUInt64LittleEndian(numbers, session.Id);
        BinaryPrimitives.WriteUInt64LittleEndian(numbers[8..], session.LastUsed);
        BinaryPrimitives.WriteUInt64LittleEndian(numbers[16..], session.LastRequest);
        _hash.Append(numbers);
        _hash.Append(result);
        UInt128 digest = _hash.GetCurrentHashAsUInt128();
        _hash.Reset();
        Digest = unchecked(Digest - session.Digest + digest);
        session.Digest = digest;
    }
}
