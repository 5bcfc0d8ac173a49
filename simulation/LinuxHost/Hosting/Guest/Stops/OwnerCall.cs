namespace SimGraph.Hosting.Guest.Stops;

/// <summary>A call of an object from outside. It flows with the execution context into all work that it starts.</summary>
internal sealed class OwnerCall(string method, OwnerCall? caller, long number)
{
    /// <summary>The <see cref="Method"/> of an application's entry point, which is a factory of its host.</summary>
    public const string Main = "Main";

    // Two objects that call each other through their work would form an endless chain.
    private const int DepthMax = 64;

    private readonly int _depth = caller?._depth < DepthMax ? caller._depth + 1 : 0;
    private bool _hasWaited;

    public string Method => method;

    /// <summary>Its position among all calls of the run.</summary>
    public long Number => number;

    public TimeSpan At { get; set; }

    public OwnerCall? Caller { get; } = caller?._depth < DepthMax ? caller : null;

    /// <summary>Null after the method has ended, so that the object can be collected.</summary>
    public object? Target { get; set; }

    /// <summary>Null if the object has no work.</summary>
    public WorkOwner? Owner { get; set; }

    /// <summary>The class constructor or the application in whose work the call was made, if any.</summary>
    public object? Singleton { get; init; }

    /// <summary>The class of which a static factory creates an object. That object owns the work of the call.</summary>
    public string? Product { get; init; }

    public bool IsOfHost => Owner?.IsHost ?? IsMain;

    /// <summary>The nearest call of a host that has led to this call.</summary>
    public OwnerCall? HostCall => IsOfHost ? this : Caller?.HostCall;

    public bool IsMain => Product is not null && method == Main;

    /// <summary>Whether its method is on the stack of a thread.</summary>
    public bool IsRunning { get; set; }

    public bool HasReturned { get; set; }

    /// <summary>The task that it has returned, if any.</summary>
    public Task? Result { get; set; }

    /// <summary>Whether it has returned another handle of its work, such as a subscription.</summary>
    public bool HandsWorkOver { get; set; }

    /// <summary>Whether its work has raised an event, whose handlers may have started work of their own.</summary>
    public bool HasRaisedEvent { get; set; }

    /// <summary>The thread on which its work is inside a callback that counts as an action if it changes something.</summary>
    public object? CallbackThread { get; set; }

    /// <summary>Whether that callback counts as an action even if it changes nothing, because it is late and has not logged.</summary>
    public bool IsCallbackDelivery { get; set; }

    public bool HasFailed => !IsPending && (!HasReturned || Result is { IsCompletedSuccessfully: false });

    public bool IsPending => IsRunning || Result is { IsCompleted: false };

    /// <summary>The completed call whose work still runs. Until a call completes, its work is that of its caller.</summary>
    public OwnerCall? Origin => HandsWorkOver ? null : IsPending ? Caller?.Origin : this;

    /// <summary>The call that a test or a host has made, and that has led to this one.</summary>
    public OwnerCall Outermost => Caller is { IsOfHost: false } ? Caller.Outermost : this;

    public bool IsWithin(WorkOwner owner) => Owner == owner || Caller?.IsWithin(owner) == true;

    public bool IsPartOf(OwnerCall outer) => this == outer || Caller?.IsPartOf(outer) == true;

    /// <summary>Until the call completes, all its waits lead to the same moment for a stop.</summary>
    public void OnWait(string place)
    {
        // Libraries wait all the time in the context of a host. So a host is stopped early only at the waits of work that its calls have
        // left.
        if (IsOfHost)
        {
            return;
        }

        OwnerCall nearest = Origin is { IsOfHost: false } origin ? origin : this;
        nearest.Count(place);

        // Only the outermost object is stopped early. It then stops the others.
        if (Outermost.Owner != nearest.Owner)
        {
            Outermost.Count(place);
        }
    }

    private void Count(string place)
    {
        if (Origin == this)
        {
            Owner?.OnWait(place);
        }
        else if (!_hasWaited)
        {
            _hasWaited = true;
            Owner?.OnWait(method);
        }
    }
}
