namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>What instrumented code reports to the race detector. The numbers are compiled into private runtimes.</summary>
internal enum MemoryEvent
{
    /// <summary>Before the code takes the address of a field or an element: its object, or the address of a static field.</summary>
    TakeAddress,

    /// <summary>Before a volatile read.</summary>
    Acquire,

    /// <summary>Before a volatile write.</summary>
    Release,

    /// <summary>Before an interlocked operation.</summary>
    Exchange,

    /// <summary>After an attempt to enter a lock.</summary>
    Enter,
    Exit,
    EnterAsReader,
    ExitAsReader,

    /// <summary>The code has waited for an object as a whole.</summary>
    Await,

    /// <summary>The code signals an object as a whole.</summary>
    Signal,

    /// <summary>The code uses state that belongs to its real thread.</summary>
    UseThreadLocal,

    /// <summary>The framework has taken this object from a cache of its real thread.</summary>
    UseThreadCache,

    /// <summary>The object comes from a field whose races are declared harmless.</summary>
    Exempt,

    /// <summary>The object is a fake of a test, or the answer of a mock.</summary>
    UseFake,

    /// <summary>A test has created this object of another assembly.</summary>
    CreateInTest,
    Read,
    Write,
    ReadReference,
    WriteReference,

    /// <summary>Before the read of an update such as <c>count++</c>, if the field is volatile or also has atomic updates.</summary>
    Update,
    AtomicUpdate,

    /// <summary>Before the program's own code enters a lock without a timeout.</summary>
    RequestLock,

    /// <summary>Before the store of a reference that the code has not just loaded from a field or an array.</summary>
    StoreNewObject,

    /// <summary>Before a call that reads a single value, such as <c>Count</c>, of an object that may not be thread-safe.</summary>
    PeekObject,
    ReadObject,
    WriteObject,

    /// <summary>A point at which only some runs switch threads, as under <c>--preemptions</c>. The detector ignores it.</summary>
    FinePoint,

    /// <summary>Before a call of the framework that receives a buffer. These events also carry a <see cref="BufferUse"/>.</summary>
    PassArray,
    PassSpan,
    PassMemory,

    /// <summary>After a call that may have changed a buffer.</summary>
    EndCall,
}
