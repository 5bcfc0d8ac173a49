namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>
/// What rewritten code asks. Each is a method of the patched core library that returns its default, unless a detour answers.
/// </summary>
internal enum Hook
{
    /// <summary><c>ref byte (RuntimeTypeHandle type, string field, long hash)</c>: the memory of a static field.</summary>
    FindField,

    /// <summary><c>bool (RuntimeTypeHandle type)</c>: whether a static constructor has been run in another way.</summary>
    DivertInitializer,

    /// <summary><c>bool ()</c>: whether a run or a schedule has this thread.</summary>
    IsInRun,

    /// <summary><c>void (object created)</c>: an object may have a finalizer.</summary>
    Create,

    /// <summary><c>void (object timer, string place)</c>: nothing refers to a new timer.</summary>
    DropTimer,

    /// <summary><c>void (object task, RuntimeTypeHandle caller, string place)</c>: the task of a call is not awaited at once.</summary>
    NoteCall,

    /// <summary><c>void (object wrapper)</c>: an object that keeps a stream is about to take a write.</summary>
    Write,

    /// <summary><c>int (int id)</c>: the number to add to the ID of a thread.</summary>
    ShiftThreadId,

    /// <summary><c>object ()</c>: the <c>SynchronizationContext</c> of the simulator that stands for none.</summary>
    FindContext,

    /// <summary><c>int (int hash, object comparer, RuntimeTypeHandle caller)</c>: what to add to the hash code of a string.</summary>
    ShiftHash,

    /// <summary><c>void (RuntimeTypeHandle type)</c>: an object of a class that takes such hash codes is created.</summary>
    CreateTable,

    /// <summary><c>ref byte ()</c>: the memory of the exit code.</summary>
    FindExitCode,

    /// <summary><c>void (RuntimeTypeHandle type, string field, int place)</c>: the test assembly reads a static field.</summary>
    NoteRead,

    /// <summary><c>void (long point, string place, string assembly)</c>: other threads may run first.</summary>
    Preempt,

    /// <summary><c>void (object subject, ref byte address, nint index, int kind, string site)</c>: see <c>MemoryEvent</c>.</summary>
    Access,

    /// <summary><c>void (RuntimeTypeHandle bridge, int line)</c>: a method or a catch block begins. See <c>CoveragePoints</c>.</summary>
    Reach,

    /// <summary>
    /// <c>bool (RuntimeTypeHandle caller, string library, string function, object first)</c>: whether a native call is simulated.
    /// </summary>
    CallNative,

    /// <summary><c>object (string function, object[] arguments, RuntimeTypeHandle result)</c>: simulates that call.</summary>
    AnswerNative,

    /// <summary><c>void ()</c>: a real call of SQLite has ended.</summary>
    LeaveSqlite,

    /// <summary><c>bool ()</c>: whether the run of this thread is over, and is ending its threads.</summary>
    HasRunEnded,
}
