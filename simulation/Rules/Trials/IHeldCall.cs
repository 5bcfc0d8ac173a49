using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>What a <see cref="HeldCallTrial"/> can see and do while the guest holds its call. All methods block in virtual time.</summary>
internal interface IHeldCall
{
    /// <summary>How long a server needs for a call that has been released.</summary>
    static TimeSpan ExecutionTime => TimeSpan.FromMilliseconds(50);

    RequestTrial Trial { get; }

    /// <summary>The held call. A trial without a <see cref="RequestTrial.Call"/> has none, and must not read it.</summary>
    ObservedCall Call { get; }

    /// <summary>Whether the client has got the answer to its request.</summary>
    bool IsAnswered { get; }

    /// <summary>Whether the application has sent the same call again, as it does after its own timeout.</summary>
    bool IsSentAgain { get; }

    /// <summary>Whether the second actor has reached the <see cref="RequestTrial.SecondSwitch"/>, which releases this call.</summary>
    bool IsSecondHeld { get; }

    bool HasHostStopped { get; }

    /// <summary>How long the trial's <see cref="LongHold"/> lasts, or else one round of the workers.</summary>
    TimeSpan LongHoldTime { get; }

    void Wait(Func<bool> until, TimeSpan limit);

    void Sleep(TimeSpan time);

    /// <summary>
    /// Sends the second request, and waits for its answer or for the <see cref="RequestTrial.SecondSwitch"/>, but for at most
    /// <see cref="RequestTrial.HoldTime"/>.
    /// </summary>
    void SendSecondRequest();

    /// <summary>Cancels the request, as a client does that closes its connection.</summary>
    void CancelRequest();

    /// <summary>Lets the client repeat its request after the trial, even if it succeeds. After a failure, it always does.</summary>
    void RepeatRequest();

    /// <summary>Starts a second host on the same servers.</summary>
    void AddReplica();

    /// <summary>Stops the host as SIGTERM does. The call continues only if the stop waits for it.</summary>
    void StopHost();

    /// <summary>Ends the host at once, as SIGKILL does. The call never arrives. See <see cref="TrialKind.KillsHost"/>.</summary>
    void KillHost();

    /// <summary>Starts a new host in place of the one that has ended. Only a kind that <see cref="TrialKind.ReplacesHost"/> may.</summary>
    void ReplaceHost();
}
