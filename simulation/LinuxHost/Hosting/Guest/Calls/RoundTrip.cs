using System.Runtime.InteropServices;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>The bytes of one request and of its answer.</summary>
internal sealed class RoundTrip
{
    public List<byte> Request { get; } = [];

    public List<byte> Answer { get; } = [];

    /// <summary>Null for what a driver sends by itself.</summary>
    public RunningCall? Call { get; set; }

    public IWriteProbe? Probe { get; set; }

    public bool IsSent { get; set; }

    /// <summary>Whether the server receives a request that fails, in place of the refused one.</summary>
    public bool FailsInServer { get; set; }

    /// <summary>Whether an earlier request had no answer when this one began.</summary>
    public bool FollowsOthers { get; set; }

    /// <summary>Whether it is SQL from which trials may be listed, and so far allows no transient error.</summary>
    public bool MayNeedRefusal => Call is { IsLogged: true, Fault: null, Call.Protocol.IsSql: true }
        && !Call.Call.Faults.Contains(MachineFaultKind.TransientError);

    /// <summary>See <see cref="Conversation.DependsOnRefusal"/>.</summary>
    public bool DependsOnRefusal { get; set; }

    public bool IsRefused => DependsOnRefusal || Call?.ActionOn(CallPart.Request) == CallAction.Refuse;

    public bool LosesAnswer => Call?.ActionOn(CallPart.Answer) == CallAction.Lose;

    /// <summary>Whether the client must not receive the answer as the server sends it.</summary>
    public bool IsAltered => IsRefused || LosesAnswer || Probe is not null;

    public ReadOnlySpan<byte> Sent => CollectionsMarshal.AsSpan(Request);

    public ReadOnlySpan<byte> Received => CollectionsMarshal.AsSpan(Answer);

    /// <summary>Returns what takes the place of the latest write; null if the altered request differs in an earlier one.</summary>
    public byte[]? UnsentPartOf(byte[] altered, ReadOnlySpan<byte> latest)
    {
        ReadOnlySpan<byte> earlier = Sent[..^latest.Length];
        return altered.AsSpan().StartsWith(earlier) ? altered[earlier.Length..] : null;
    }

    /// <summary>Returns the answer that is meant for the client.</summary>
    public byte[] Complete(Conversation conversation, byte[] answer)
    {
        answer = IsRefused ? conversation.Refuse(Sent, answer) : answer;
        if (Call is { IsLogged: true })
        {
            Call.Complete(conversation.Describe(Sent, answer));
        }

        if (Probe is { HasWritten: true })
        {
            Call!.Call = Call.Call with { Faults = CallFault.OfRoundTrip(canBeRefused: true) };
        }

        conversation.OnAnswered(Sent, answer);
        return answer;
    }
}
