using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Tests.Stops;

/// <summary>Reads from the IL which types start work, and which types they call. A nested type counts as its outermost type.</summary>
internal sealed class CompiledTypes
{
    private readonly Dictionary<string, HashSet<string>> _called = [];

    public CompiledTypes(IEnumerable<string> assemblies)
    {
        foreach (string path in assemblies)
        {
            using var module = ModuleDefinition.ReadModule(path);
            foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
            {
                Read(method);
            }
        }
    }

    /// <summary>The types that start a task, a thread, a timer or a library's worker, or create a scope for tasks.</summary>
    public SortedSet<string> Starters { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns the types that a type calls, directly or through others.</summary>
    public HashSet<string> ReachedFrom(string type)
    {
        var reached = new HashSet<string>();
        var pending = new Stack<string>([type]);
        while (pending.TryPop(out string? next))
        {
            foreach (string called in _called.GetValueOrDefault(next, []).Where(reached.Add))
            {
                pending.Push(called);
            }
        }

        return reached;
    }

    private static string NameOf(TypeReference type) => type.DeclaringType is { } outer ? NameOf(outer) : type.Name.Split('`')[0];

    private static bool StartsWork(MethodReference called, Instruction next) => (NameOf(called.DeclaringType), called.Name) switch
    {
        ("TaskScope", ".ctor" or "Run" or "CreateChild") => true,
        ("Thread" or "Timer" or "PeriodicTimer" or "FileSystemWatcher" or "NetMQTimer", ".ctor") => true,
        ("ThreadPool", var name) => name.Contains("Queue", StringComparison.Ordinal) || name.Contains("Register", StringComparison.Ordinal),
        (_, "CreateTimer") => true,

        // Work that is awaited on the spot ends within its call.
        ("Task" or "TaskFactory", "Run" or "StartNew" or "ContinueWith") => next.Operand is not MethodReference { Name: "GetAwaiter" },
        (_, "Start" or "StartAsync" or "RunAsync") when IsOfLibrary(called.DeclaringType) => true,
        _ => NameOf(called.ReturnType) is "Task" or "ValueTask" && (next.OpCode == OpCodes.Pop || IsKept(called, next)),
    };

    // A task in a field, a property or a collection can outlive the call that starts it.
    private static bool IsKept(MethodReference called, Instruction next)
    {
        if (called.Name.StartsWith("get_", StringComparison.Ordinal) || NameOf(called.DeclaringType) is "Task" or "ValueTask")
        {
            return false;
        }

        // An assignment whose value is used, such as `return _task ??= RunAsync()`, first copies the task to a local variable.
        Instruction use = next.OpCode == OpCodes.Dup ? next.Next.Next : next;
        return use?.Operand switch
        {
            // The local variables of an async method are fields whose names begin with a bracket.
            FieldReference field => use.OpCode == OpCodes.Stfld && !field.Name.StartsWith('<'),
            MethodReference method => method.Name is "Add" or "Enqueue" || method.Name.StartsWith("set_", StringComparison.Ordinal),
            _ => false,
        };
    }

    // Each async method calls Start of a builder.
    private static bool IsOfLibrary(TypeReference type) =>
        type.Namespace is not ("" or "System.Runtime.CompilerServices") && !type.Namespace.StartsWith("SimGraph", StringComparison.Ordinal);

    private void Read(MethodDefinition method)
    {
        string type = NameOf(method.DeclaringType);
        _called.TryAdd(type, []);
        foreach (Instruction instruction in method.Body.Instructions)
        {
            if (instruction.Operand is not MethodReference called)
            {
                continue;
            }

            _called[type].Add(NameOf(called.DeclaringType));
            if (StartsWork(called, instruction.Next))
            {
                Starters.Add(type);
            }
        }
    }
}
