using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>A connection to Redis. A refused call gets the error of a server that runs another client's slow script.</summary>
internal sealed partial class RedisConversation : Conversation
{
    private const string Busy = "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.\r\n";

    private readonly RedisProtocol _protocol = new();
    private bool _isInTransaction;

    public static CallProtocol Traits { get; } = new("Redis", ServerRole.Cache) { IsPipelined = true, SwapCommand = "SWAPDB 0 15\r\n" };

    public override CallProtocol Protocol => Traits;

    public override bool Recognizes(ReadOnlySpan<byte> first) => _protocol.Read(first, []) is not null;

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
            Writes = !names.All(Reading.IsMatch),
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

    [GeneratedRegex("(?:GET|GETALL|EXISTS|TTL|TYPE|KEYS|VALS|SCAN|LEN|CARD|COUNT|MEMBERS?|INDEX|WATCH)$|^[LXZ](?:REV)?(?:RAN|SCORE)")]
    private static partial Regex Reading { get; }
}
