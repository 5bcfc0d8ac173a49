using Microsoft.Coyote.Rewriting;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;

namespace SimGraph.Coyote.Hooks;

/// <summary>What the rewritten copies of a user's assemblies call. The build inserts the calls (simulation/CoyoteRewriter).</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class CodeHooks
{
    [ThreadStatic]
    private static int _initializers;

    public static void Read(string memory, string place) => Access(StepKind.Read, memory, place);

    public static void Write(string memory, string place) => Access(StepKind.Write, memory, place);

    public static void ReadCollection(object? collection, string method, string place) => Call(collection, isWrite: false, method, place);

    public static void ChangeCollection(object? collection, string method, string place) => Call(collection, isWrite: true, method, place);

    /// <summary>Coyote has a scheduling point here already.</summary>
    public static void Lock(string action, string place)
    {
        StepLog.Add(StepKind.Wait, action, place);
        StepLog.Approach();
    }

    public static void Await(string stateMachine, string place) => StepLog.AddAwait(stateMachine, place);

    public static void Started(object task, string place) => StepLog.AddStart((Task)task, place);

    public static void Refuse(string message) => Specification.Assert(false, "{0}", message);

    public static void EnterInitializer()
    {
        _initializers++;
        SchedulingPoint.Suppress();
    }

    public static void LeaveInitializer()
    {
        SchedulingPoint.Resume();
        _initializers--;
    }

    public static T[] ToArray<T>(ReadOnlySpan<T> items) => items.ToArray();

    /// <summary>A scheduling point that the report does not show.</summary>
    internal static void Interleave()
    {
        if (_initializers == 0 && StepLog.IsOfThisThread)
        {
            SchedulingPoint.Interleave();
        }
    }

    private static void Call(object? target, bool isWrite, string method, string place)
    {
        if (_initializers == 0 && CollectionCalls.CollectionOf(target) is { } collection && StepLog.IsOfThisThread)
        {
            StepLog.Approach();
            CollectionCalls.Interleave(collection, isWrite, method, place);
            StepLog.Add(isWrite ? StepKind.Write : StepKind.Read, $"a {collection.GetType().Name.Split('`')[0]}", place);
        }
    }

    private static void Access(StepKind kind, string memory, string place)
    {
        if (_initializers == 0 && StepLog.IsOfThisThread)
        {
            StepLog.Approach();
            SchedulingPoint.Interleave();
            StepLog.Add(kind, memory, place);
        }
    }
}
