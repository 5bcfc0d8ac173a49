// Lists the .NET 10 code that Coyote 1.7.11 rewrites incorrectly. Coyote replaces a call only if it knows a method with the same name,
// parameter types and parameter names. It silently skips other calls, so newer overloads and unknown types end up mixed with replaced
// types. Each failure listed here has been observed. See docs/coyote.md.

using Mono.Cecil;
using Mono.Cecil.Cil;
using static SimGraph.CoyoteRewriter.RefusedForm;

namespace SimGraph.CoyoteRewriter;

/// <summary>The forms that are build errors in the database, which Coyote's own rewriter changes. A user's copies need no list.</summary>
internal static class RefusedForms
{
    private const string Tasks = "System.Threading.Tasks.";
    private const string Threading = "System.Threading.";
    private const string Builders = "System.Runtime.CompilerServices.PoolingAsyncValueTaskMethodBuilder";
    private const string Clock = "wait on the clock of the platform: clock.DelayAsync or Deadline.After (SimGraph.Runtime.Time)";
    private const string Awaited = "make the method async and await the call";
    private const string Primitive = "use lock(object), or AsyncLock, AsyncSignal or Mailbox" + Concurrency;
    private const string Concurrency = " (SimGraph.Runtime.Concurrency)";
    private const string Mailbox = "use Mailbox" + Concurrency;
    private const string RealTime = "it counts real time, which Coyote does not control";
    private const string FalseDeadlock = "Coyote does not see the wait, and reports a false deadlock";

    /// <summary>The assemblies of Coyote itself, whose methods it does not intercept.</summary>
    private const string Coyote = "Microsoft.Coyote";

    /// <summary>The forms that are refused wherever the method is referenced.</summary>
    internal static IReadOnlyList<RefusedForm> All { get; } =
    [
        .. Crashing(),
        .. Unseen(),
        .. Misread(),
        .. Unrepeatable(),
    ];

    /// <summary>This form depends on how the result is used, and on which assemblies are rewritten.</summary>
    internal static RefusedForm UnstoredValueTask(IReadOnlySet<string> rewritten) => new(
        "a ValueTask from elsewhere that is not stored at once",
        Harm.Crash,
        "Coyote takes the address of what it expects in a local variable: InvalidProgramException",
        Awaited,
        (instruction, method) => (instruction.OpCode == OpCodes.Call || instruction.OpCode == OpCodes.Callvirt)
            && method.ReturnType.GetElementType().FullName is Tasks + "ValueTask" or Tasks + "ValueTask`1"
            && IsForeign(method, rewritten)
            && !IsStored(instruction.Next));

    private static IEnumerable<RefusedForm> Crashing()
    {
        const string Confusion = "rewritten code expects a different layout of the value, and the process crashes";
        yield return OfMember(
            Tasks + "Task", "ConfigureAwait", Harm.Crash, Confusion, "use a plain await",
            static method => Takes(method, Tasks + "ConfigureAwaitOptions"));
        yield return OfType(
            Tasks + "TaskAsyncEnumerableExtensions", Harm.Crash, Confusion,
            "pass the token to the method, and use plain await foreach and await using");
        yield return OfType(Builders, Harm.Crash, "InvalidProgramException", "leave the builder to the compiler");
        yield return OfType(Builders + "`1", Harm.Crash, "InvalidProgramException", "leave the builder to the compiler");
        yield return OfMember(Tasks + "ValueTask", "Preserve", Harm.Crash, "InvalidProgramException", "await it once, or use AsTask()");
        yield return new RefusedForm(
            Threading + "Interlocked on a value type",
            Harm.Crash,
            "Coyote's own Exchange<T> and CompareExchange<T> want a class: VerificationException",
            "keep an int, or use a lock",
            static (_, method) => TypeOf(method) == Threading + "Interlocked" && method is GenericInstanceMethod generic
                && generic.GenericArguments.Any(MayBeValueType));
    }

    private static IEnumerable<RefusedForm> Unseen()
    {
        foreach (string type in (string[])["Lock", "ManualResetEventSlim", "CountdownEvent", "Barrier", "ReaderWriterLock",
            "ReaderWriterLockSlim", "SpinLock", "Mutex", "Semaphore"])
        {
            yield return OfType(
                Threading + type, Harm.Unseen, "Coyote does not control it, so a wait there would hang the schedule", Primitive);
        }

        foreach (string type in (string[])[Threading + "Timer", "System.Timers.Timer"])
        {
            yield return OfType(type, Harm.Unseen, RealTime, Clock);
        }

        yield return OfType(Threading + "PeriodicTimer", Harm.Unseen, $"without a TimeProvider, {RealTime}", Clock);
        yield return OfMember(Tasks + "Task", "WaitAsync", Harm.Unseen, $"without a TimeProvider, {RealTime}", Clock, HasRealLimit);
        yield return OfMember(
            Tasks + "Task", "WaitAsync", Harm.Unseen, FalseDeadlock, "await the task itself", static method => !HasRealLimit(method));
        yield return OfType("System.Collections.Concurrent.BlockingCollection`1", Harm.Unseen, FalseDeadlock, Mailbox);
        yield return OfMember(Threading + "Channels.Channel", "CreateBounded", Harm.Unseen, "its writers hang", Mailbox);
        yield return OfMember(Threading + "Channels.ChannelReader", "ReadAllAsync", Harm.Unseen, FalseDeadlock, Mailbox);
        foreach (string member in (string[])["WhenEach", "ContinueWith", "RunSynchronously", "Start", ".ctor"])
        {
            yield return OfMember(
                Tasks + "Task", member, Harm.Unseen, "Coyote does not control the task that it runs or returns",
                "await the task, and start work with TaskScope.Run (in tests: Task.Run)");
        }

        foreach (string member in (string[])["WhenAll", "WhenAny", "WaitAll"])
        {
            yield return OfMember(
                Tasks + "Task", member, Harm.Unseen, "Coyote does not know the form that takes a span", "pass a Task[]: (Task[])[a, b]",
                static method => Takes(method, "System.ReadOnlySpan`1"));
        }

        yield return OfMember(
            Tasks + "Parallel", "ForEachAsync", Harm.Unseen, "its workers are not controlled", "start the tasks one by one");
        yield return OfMember(Tasks + "Parallel", "ForAsync", Harm.Unseen, "its workers are not controlled", "start the tasks one by one");
        yield return OfType(
            Threading + "ThreadPool", Harm.Unseen, "its work is not controlled", "start work with TaskScope.Run (in tests: Task.Run)");
        foreach (string member in (string[])[".ctor", "CancelAfter"])
        {
            yield return OfMember(
                Threading + "CancellationTokenSource",
                member,
                Harm.Unseen,
                "it counts real time unless the source has a TimeProvider, which the build cannot tell",
                Clock,
                static method => method.Parameters.Count > 0 && !Takes(method, "System.TimeProvider"));
        }

        yield return OfMember(
            Threading + "CancellationTokenSource", "CancelAsync", Harm.Unseen, "it calls back on the thread pool", "use Cancel()");
    }

    private static IEnumerable<RefusedForm> Misread()
    {
        yield return OfMember(
            Tasks + "Task", "Delay", Harm.Misread, "its length is ignored: even an infinite one ends after a few steps", Clock);
        yield return OfMember(
            Threading + "Monitor", "TryEnter", Harm.Misread, "it never fails: it waits for the lock", "use lock(object)");
        foreach (string member in (string[])["Wait", "WaitAsync"])
        {
            yield return OfMember(
                Threading + "SemaphoreSlim", member, Harm.Misread, "time-out and token are ignored", "use AsyncLock" + Concurrency,
                static method => method.Parameters.Count > 0);
        }

        yield return new RefusedForm(
            Threading + "Interlocked on 8 or 16 bits",
            Harm.Misread,
            "Coyote does not know this overload, so it never switches tasks there",
            "keep an int",
            static (_, method) => TypeOf(method) == Threading + "Interlocked" && method is not GenericInstanceMethod
                && method.Parameters is [{ } first, ..]
                && first.ParameterType.GetElementType().FullName is "System.Byte" or "System.SByte" or "System.Int16" or "System.UInt16");
    }

    private static IEnumerable<RefusedForm> Unrepeatable()
    {
        const string Why = "a trace cannot replay its result";
        foreach ((string type, string member) in ((string, string)[])
        [
            ("System.DateTime", "get_Now"), ("System.DateTime", "get_UtcNow"), ("System.DateTime", "get_Today"),
            ("System.DateTimeOffset", "get_Now"),
            ("System.DateTimeOffset", "get_UtcNow"), ("System.TimeProvider", "get_System"), ("System.Environment", "get_TickCount"),
            ("System.Environment", "get_TickCount64"), ("System.Diagnostics.Stopwatch", "GetTimestamp"),
            ("System.Diagnostics.Stopwatch", "StartNew"),
            ("System.Diagnostics.Stopwatch", ".ctor"),
        ])
        {
            yield return OfMember(type, member, Harm.Unrepeatable, Why, "use IPlatform.Clock");
        }

        foreach ((string type, string member) in ((string, string)[])
            [("System.Guid", "NewGuid"), ("System.Guid", "CreateVersion7"), ("System.Random", "get_Shared"), ("System.Random", ".ctor")])
        {
            yield return OfMember(
                type, member, Harm.Unrepeatable, Why, "use IPlatform.Random.Get(purpose)");
        }

        yield return OfType(
            "System.Security.Cryptography.RandomNumberGenerator", Harm.Unrepeatable, Why,
            "use IPlatform.Random.Get(purpose)");
    }

    private static bool Takes(MethodReference method, string type) =>
        method.Parameters.Any(parameter => parameter.ParameterType.GetElementType().FullName == type);

    private static bool HasRealLimit(MethodReference method) => Takes(method, "System.TimeSpan") && !Takes(method, "System.TimeProvider");

    internal static bool MayBeValueType(TypeReference type) =>
        type is GenericParameter parameter ? !parameter.HasReferenceTypeConstraint : type.IsValueType;

    // Coyote replaces ValueTask and its builder with its own types, so they do not count as foreign.
    private static bool IsForeign(MethodReference method, IReadOnlySet<string> rewritten)
    {
        string assembly = method.DeclaringType.Scope is ModuleDefinition module ? module.Assembly.Name.Name
            : method.DeclaringType.Scope.Name;
        return !rewritten.Contains(assembly) && !assembly.StartsWith(Coyote, StringComparison.Ordinal)
            && TypeOf(method) is not (Tasks + "ValueTask") and not (Tasks + "ValueTask`1")
            && !TypeOf(method).StartsWith("System.Runtime.CompilerServices.AsyncValueTaskMethodBuilder", StringComparison.Ordinal);
    }

    private static bool IsStored(Instruction? next) => next?.OpCode.Code
        is Code.Stloc_0 or Code.Stloc_1 or Code.Stloc_2 or Code.Stloc_3 or Code.Stloc_S or Code.Starg_S or Code.Stsfld;
}
