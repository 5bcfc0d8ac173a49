namespace SimGraph.Regression.Calls;

/// <summary>Receives the events of one request. Its methods run on the threads of that request, and may block or throw.</summary>
internal abstract class CallListener
{
    /// <summary>Returns whether the call is a part of a trial, and so need not pass the <see cref="CallGate"/>.</summary>
    public abstract bool OnSending(DatabaseCall call);

    /// <summary>A call that is no part of a trial has passed the <see cref="CallGate"/>.</summary>
    public virtual void OnAdmitted(DatabaseCall call)
    {
    }

    /// <summary>Returns whether a write may happen, which only SQLite obeys. This method must not throw.</summary>
    public abstract bool OnDriverWrite(DriverWrite write);

    /// <summary>The server has executed a call. Its rows may not have been read yet.</summary>
    /// <param name="id">See <see cref="DatabaseCall.Id"/>.</param>
    /// <param name="result">A reader, a number of changed rows, or null.</param>
    public virtual void OnExecuted(object id, object? result)
    {
    }

    /// <summary>A call has failed, its reader is closed, or its transaction has ended.</summary>
    /// <param name="id">See <see cref="DatabaseCall.Id"/>.</param>
    /// <param name="changedRows">Negative or null if it is unknown.</param>
    /// <param name="readRows">How many rows of its results were read.</param>
    public virtual void OnEnded(object id, int? changedRows, int readRows)
    {
    }

    /// <summary>A connection begins to open, or has finished that.</summary>
    public virtual void OnConnecting(bool begins)
    {
    }

    public virtual void OnSaving()
    {
    }

    /// <summary>The current thread begins or ends to run code of the request. This method must not throw.</summary>
    public virtual void OnThreadSwitch(bool begins)
    {
    }
}
