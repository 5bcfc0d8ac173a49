using System.Text;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>A call of a running program, which receives its fault and its answer.</summary>
internal sealed class RunningCall(Machine client, ObservedCall call)
{
    private TimeSpan? _holdTime;
    private Action? _resume;
    private bool _isReleased;

    public Machine Client => client;

    /// <summary>Null unless the call goes to another machine.</summary>
    public Machine? Server { get; init; }

    public HostLife? Host { get; init; }

    public long Connection { get; init; }

    /// <summary>At most <see cref="ConnectionTurns.HeadBytes"/> of its first write.</summary>
    public byte[] Head { get; init; } = [];

    /// <summary>Whether further writes follow, which may have a statement that can be refused.</summary>
    public bool MayFailLater { get; init; }

    public ObservedCall Call { get; set; } = call;

    public CallFault? Fault { get; private set; }

    /// <summary>Set when its fault is reported.</summary>
    public FaultMark? Mark { get; set; }

    /// <summary>Whether an <see cref="ICallWatch"/> keeps it.</summary>
    public bool IsLogged => Call.Owner != 0;

    public bool IsDecoded => Call.Protocol != TurnConversation.Traits;

    /// <summary>What <see cref="HostedEvent.Containing"/> searches.</summary>
    public string Content => field ??= Encoding.UTF8.GetString(Head) + (IsDecoded ? $"\n{Call.Name}\n{Call.Text}" : null);

    public bool MaySuffer(MachineFaultKind kind) => Call.MaySuffer(kind) || (MayFailLater && kind == MachineFaultKind.TransientError);

    public CallAction? ActionOn(CallPart part) => Fault?.Part == part ? Fault.Action : null;

    /// <summary>A call suffers only its first fault.</summary>
    public void Suffer(Fault fault)
    {
        if (Fault is null)
        {
            (Fault, _holdTime) = (CallFault.Of(fault.Kind), fault.Duration);
            Call = Call with { Fault = fault.Kind };
        }
    }

    /// <summary>Lets its fault act on another part.</summary>
    public void MoveFault(CallPart part) => Fault = Fault! with { Part = part };

    /// <summary>Reports that its message is held. The action runs on a thread of the client, or between steps.</summary>
    public void Hold(Action resume)
    {
        _resume = resume;
        if ((_isReleased ? TimeSpan.Zero : _holdTime) is { } time)
        {
            client.World.Scheduler.Schedule(new Expiry(this), time.Ticks);
        }
    }

    /// <summary>Lets the message continue, if it is held.</summary>
    public void Release()
    {
        _isReleased = true;
        Call = Call with { ReleaseStep = Call.ReleaseStep ?? client.World.Scheduler.Steps };
        _resume?.Invoke();
        _resume = null;
    }

    /// <summary>Adds what is known only after the answer. The name remains that of the first bytes.</summary>
    public void Complete(ObservedCall? whole) => Call = whole is null ? Call : Call with
    {
        Text = whole.Text,
        Statements = whole.Statements,
        Accesses = whole.Accesses,
        NullParameters = whole.NullParameters,
        Writes = whole.Writes,
        Answer = whole.Answer,
        IsError = whole.IsError,
        HasNoRows = whole.HasNoRows,
        AnswersNo = whole.AnswersNo,
        IsSerializationFailure = whole.IsSerializationFailure,
        Effect = whole.Effect,
        Address = whole.Address,
        Body = whole.Body,
        Result = whole.Result,
        Creates = whole.Creates,
        IdempotencyKey = whole.IdempotencyKey,
        IsQueued = whole.IsQueued,
        SentToken = whole.SentToken,
        IssuedToken = whole.IssuedToken,
    };

    private sealed class Expiry(RunningCall held) : ScheduledEvent
    {
        protected internal override void Fire() => held.Release();
    }
}
