namespace SimGraph.Hosting.Patching;

/// <summary>
/// The calls that patched code makes to the simulator, and their arguments. The numbers are compiled into private runtimes: never renumber
/// them.
/// </summary>
internal enum ThreadCall
{
    /// <summary><c>Thread.StartCore</c>: the thread object.</summary>
    Start = 0,

    /// <summary>First instruction of <c>Thread.StartHelper.Run</c>.</summary>
    Begin = 1,

    /// <summary>Last instruction of <c>Thread.StartHelper.Run</c>.</summary>
    End = 2,

    /// <summary><c>Thread.Sleep</c>: milliseconds.</summary>
    Sleep = 3,

    /// <summary><c>Thread.Join</c>: the thread object, milliseconds.</summary>
    Join = 4,

    /// <summary><c>WaitHandle.WaitOneNoCheck</c>: the handle, milliseconds.</summary>
    WaitOne = 5,

    /// <summary><c>Monitor.Enter</c> and <c>TryEnter</c>: the lock object, milliseconds.</summary>
    EnterLock = 6,

    /// <summary><c>Monitor.Wait</c>: the lock object, milliseconds.</summary>
    WaitForPulse = 7,

    /// <summary><c>Monitor.Pulse</c>: the lock object.</summary>
    Pulse = 8,

    /// <summary><c>Monitor.PulseAll</c>: the lock object.</summary>
    PulseAll = 9,

    /// <summary>
    /// <c>ThreadPoolWorkQueue.Enqueue</c> and <c>EnqueueAtHighPriority</c>: the work item, and 1 for the global queue, 0 for the local
    /// queue or -1 for high priority.
    /// </summary>
    QueueWork = 10,

    /// <summary><c>TimerQueue.SetTimer</c>: the timer queue, milliseconds.</summary>
    SetTimer = 11,

    /// <summary><c>Environment.Exit</c>: the exit code.</summary>
    Exit = 12,

    /// <summary>Before a program accesses state that another thread could observe.</summary>
    Switch = 13,

    /// <summary>First instruction of a class constructor.</summary>
    BeginInitializer = 14,

    /// <summary>Last instruction of a class constructor.</summary>
    EndInitializer = 15,

    /// <summary><c>WaitHandle.WaitMultiple</c> and <c>WaitAnyMultiple</c>: an array of the handles, milliseconds.</summary>
    WaitAny = 17,

    /// <summary>A multiple wait with <c>waitAll</c> set. The patch computes this value as <see cref="WaitAny"/> + 1.</summary>
    WaitAll = 18,

    /// <summary><c>Thread.SpinWait</c> and <c>Thread.Yield</c>.</summary>
    Spin = 19,

    /// <summary><c>Thread.Interrupt</c>: the thread object.</summary>
    Interrupt = 20,

    /// <summary><c>PortableThreadPool.WaitThread.RegisterWaitHandle</c>: the wait thread.</summary>
    RegisterWait = 21,

    /// <summary><c>Environment.FailFast</c>: the message.</summary>
    FailFast = 23,

    /// <summary><c>Lock.TryEnterSlow</c>: the lock.</summary>
    ContendLock = 24,

    /// <summary>Reads <see cref="Thread.ThreadState"/>.</summary>
    GetState = 25,

    /// <summary>Like <see cref="Switch"/>, in a package. The number of a <see cref="PackageHook"/> point replaces the timeout.</summary>
    SwitchInPackage = 60,

    /// <summary>Before a program reads a collection that may not be thread-safe: the collection.</summary>
    ReadCollection = 61,

    /// <summary>Before a program changes such a collection: the collection.</summary>
    WriteCollection = 62,

    /// <summary><c>Environment.ProcessorCount</c>, except for callers in the core library.</summary>
    ProcessorCount = 63,

    /// <summary><c>ThreadPool.ThreadCount</c>.</summary>
    ThreadCount = 64,

    /// <summary><c>ThreadPool.PendingWorkItemCount</c>.</summary>
    PendingWork = 65,

    /// <summary><c>ThreadPool.CompletedWorkItemCount</c>.</summary>
    CompletedWork = 66,

    /// <summary><c>ThreadPool.GetMinThreads</c>: the index of the wanted result.</summary>
    GetMinThreads = 67,

    /// <summary><c>ThreadPool.GetMaxThreads</c>: the index of the wanted result.</summary>
    GetMaxThreads = 68,

    /// <summary><c>ThreadPool.GetAvailableThreads</c>: the index of the wanted result.</summary>
    GetAvailableThreads = 69,

    /// <summary><c>ThreadPool.SetMinThreads</c>: the number of completion port threads, the number of workers.</summary>
    SetMinThreads = 70,

    /// <summary><c>ThreadPool.SetMaxThreads</c>: the number of completion port threads, the number of workers.</summary>
    SetMaxThreads = 71,

    /// <summary><c>ThreadPool.NotifyThreadBlocked</c>, which <c>Task.Wait</c> calls.</summary>
    BeginBlocking = 72,

    /// <summary><c>ThreadPool.NotifyThreadUnblocked</c>.</summary>
    EndBlocking = 73,

    /// <summary><c>ThreadPool.TryPopCustomWorkItem</c>: the task that a thread wants to run inline.</summary>
    TakeBackWork = 74,

    /// <summary><c>ThreadPool.NotifyWorkItemProgress</c>, which could make the real pool start a thread.</summary>
    ReportProgress = 75,

    /// <summary>An async method is suspended for the first time, or resumes: its task.</summary>
    Resume = 90,

    /// <summary>An await is about to throw the exception of its task: the exception.</summary>
    Rethrow = 91,

    /// <summary>The constructor of <see cref="Exception"/>: the exception.</summary>
    CreateException = 92,

    /// <summary><c>TimerQueueTimer.Fire</c>: the timer.</summary>
    FireTimer = 93,

    /// <summary>A call of a program that may have set a timer has returned.</summary>
    ReturnFromTimer = 119,

    /// <summary>
    /// Before a program reads a clock, or uses a timer or a timeout. There is a subject only if its own code uses the local time. This
    /// call and all later ones only observe.
    /// </summary>
    UseClock = 120,

    /// <summary>Before a program uses a source of random numbers.</summary>
    UseRandomness = 121,

    /// <summary>Before a program uses a hash code, or a table whose order depends on hash codes.</summary>
    UseHashOrder = 122,

    /// <summary>After a program has read one of its static fields: the name.</summary>
    ReadStatic = 123,

    /// <summary>After a program has written one of its static fields, or taken its address: the name.</summary>
    WriteStatic = 124,

    /// <summary>Follows <see cref="ReadStatic"/> for a field of a reference type: the value.</summary>
    StaticObject = 125,

    /// <summary>Before a program asks whether a task has failed: the task.</summary>
    InspectTask = 126,

    /// <summary><c>Task.AddException</c>: the task.</summary>
    FailTask = 127,

    /// <summary><c>TimerQueueTimer.Change</c>: the timer.</summary>
    ChangeTimer = 128,

    /// <summary>Precedes <see cref="EnterObject"/> and <see cref="EnterStop"/>: the name of the method.</summary>
    NameMethod = 129,

    /// <summary>A method of an object that can be stopped begins: the object.</summary>
    EnterObject = 130,

    /// <summary>A method that stops its object begins: the object.</summary>
    EnterStop = 131,

    /// <summary>Follows <see cref="EnterStop"/>: an array of the arguments. The object stands for one that cannot be boxed.</summary>
    PassArguments = 132,

    /// <summary>Such a method returns without an exception: its result, if that is an object or a <see cref="ValueTask"/>.</summary>
    ReturnResult = 133,

    /// <summary>Such a method has ended in any way.</summary>
    LeaveObject = 134,

    /// <summary>The constructor of an object that may start work, but cannot be stopped: the object.</summary>
    CreatePart = 135,

    /// <summary>An outermost loop has ended, a catch or finally block begins, or a token was found cancelled.</summary>
    CleanUp = 136,

    /// <summary>Before the program changes a field or fills a queue: the name.</summary>
    ChangeState = 137,

    /// <summary>Before the program invokes a delegate for its effect: null if that returns a task.</summary>
    CallBack = 138,

    /// <summary>Before the program resets a field, counts it down, or takes its address: the name.</summary>
    ResetState = 139,

    /// <summary>Before the program reads a field that may be a flag: the name.</summary>
    ReadFlag = 140,

    /// <summary>A static method that creates an object of its class begins: the name of the class; null for a class constructor.</summary>
    EnterStatic = 141,

    /// <summary>The request pipeline of a host is created, or begins a request: the pipeline.</summary>
    EnterPipeline = 142,

    /// <summary>In place of <see cref="CallBack"/>, if the delegate gets only text, as that of a log does: maybe the delegate.</summary>
    PassText = 150,

    /// <summary>After the delegate of <see cref="CallBack"/> or <see cref="PassText"/> has returned.</summary>
    EndCallBack = 151,

    /// <summary>Follows <see cref="EnterStop"/> if the class offers another way to wait for its work.</summary>
    MayOnlySignal = 152,

    /// <summary>A task is queued on a <see cref="TaskScheduler"/> of the program: the task.</summary>
    ScheduleTask = 153,

    /// <summary>Before a method of another module gets one text and returns nothing, as <c>Console.WriteLine</c> does.</summary>
    WriteText = 154,

    /// <summary>A test is about to call a method: its object. The answer is 1 if the simulator wants to see the call.</summary>
    AskService = 160,

    /// <summary>The same for a method that resolves a service: the provider, or the fixture that has one.</summary>
    AskProvider = 161,

    /// <summary>Such a call begins: an array of the handles of its method and type, its object, and its arguments.</summary>
    CallService = 162,

    /// <summary>Such a call has returned: its result.</summary>
    ServiceReturned = 163,

    /// <summary>A fake is called: the name of the method, or the invocation of a dynamic proxy.</summary>
    CallFake = 164,

    /// <summary>EF Core's InMemory provider reads or saves: an array of its store, and of the entity type or the entries.</summary>
    UseMemoryStore = 165,

    /// <summary>The program asks for a transaction, or whether its database has transactions.</summary>
    ExpectTransaction = 166,

    /// <summary>A context of EF Core begins to save: the context.</summary>
    SaveContext = 167,

    /// <summary>A <c>WebApplicationFactory</c> begins to start its host: the factory.</summary>
    BeginHost = 168,

    /// <summary>It has started that host.</summary>
    EndHost = 169,

    /// <summary>A host stops its <c>TestServer</c>.</summary>
    StopServer = 170,

    /// <summary>A connection of ADO.NET is about to be opened: the connection.</summary>
    OpenConnection = 171,

    /// <summary>BCrypt is about to hash a password. An answer lowers its cost.</summary>
    ChooseHashCost = 172,

    /// <summary>A method of the user begins. Its number takes the place of the milliseconds.</summary>
    EnterMethod = 173,
}
