using System.Text;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.Redis;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>A connection to Redis. A refused call gets the error of a server that runs another client's slow script.</summary>
internal sealed class RedisConversation : Conversation
{
    private const string Busy = "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.\r\n";

    private readonly RedisProtocol _protocol = new();
    private string _user = string.Empty;
    private bool _isInTransaction, _hasSession;

    public static CallProtocol Traits { get; } = new("Redis", ServerRole.Cache)
    {
        IsPipelined = true,
        SwapCommand = "SWAPDB 0 15\r\n",
        ConflictRepair = "Read and write in one step: use a command such as INCRBY or SET NX, a script, or WATCH with MULTI.",
    };

    public override CallProtocol Protocol => Traits;

    public override bool Recognizes(ReadOnlySpan<byte> first) => _protocol.Read(first, []) is not null;

    // The session begins with the application's first command. The login is complete by then, and an unused server is never read.
    public override (string User, string Database)? SessionIn(ReadOnlySpan<byte> request)
    {
        if (_hasSession)
        {
            return null;
        }

        foreach (string[] command in RedisCommands.Decode(request))
        {
            if (RedisCommands.LoginOf(command) is { } login)
            {
                (_user, Password) = login;
            }
        }

        _hasSession = _protocol.Read(request, [])?.Any(static command => !command.IsRoutine) == true;
        return _hasSession ? (_user, string.Empty) : null;
    }

    public override bool IsComplete(ReadOnlySpan<byte> request) =>
        _protocol.Read(request, []) is [.., var last] && !last.IsCut && last.End == request.Length;

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        IReadOnlyList<ProtocolMessage> messages = _protocol.Read(request, answer) ?? [];
        int last = messages.Count(static message => message.IsFromClient) - 1;
        return messages.LastOrDefault(message => message.IsAnswer && message.Request == last)?.End;
    }

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        IReadOnlyList<ProtocolMessage> messages = _protocol.Read(request, answer) ?? [];
        int[] positions = [.. Enumerable.Range(0, messages.Count).Where(i => messages[i] is { IsFromClient: true, IsRoutine: false })];

        // A client sends a script once, and then only its hash. Keys are no part of the name, because they may be generated.
        string[] names = [.. positions.Select(i => messages[i].Command).Select(static one => one == "EVALSHA" ? "EVAL" : one)];

        // A busy server accepts these commands, and an error within a transaction changes the state of the connection.
        bool canBeRefused = !_isInTransaction && !names.Any(static name => name is "MULTI" or "WATCH" or "UNWATCH");
        return names is [] ? null : Combine(names, messages, positions) with
        {
            Writes = !names.All(RedisCommands.OnlyReads),
            Accesses = RedisCommands.AccessesOf(RedisCommands.Decode(request).Where((_, i) => Array.BinarySearch(positions, i) >= 0)),
            Removes = names.Any(static name => name is "DEL" or "UNLINK" or "HDEL" or "GETDEL" or "FLUSHDB" or "FLUSHALL"),
            Faults = CallFault.OfRoundTrip(canBeRefused),
        };
    }

    public override void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        foreach (ProtocolMessage command in _protocol.Read(request, []) ?? [])
        {
            _isInTransaction = command.Command == "MULTI" || (_isInTransaction && command.Command is not ("EXEC" or "DISCARD"));
        }
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat(Busy, _protocol.Read(request, [])!.Count)));
}
