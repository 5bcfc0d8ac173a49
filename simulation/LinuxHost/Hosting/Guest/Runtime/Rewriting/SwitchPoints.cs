// Threads of hosted programs are normally switched only where they block. A data race needs a switch between two accesses, so a switch
// point calls the simulator before each access that another thread could observe. No switch happens in a static constructor or its callees:
// the runtime holds an internal lock there, and the simulator could not see another thread block on it.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>
/// Inserts calls at which the simulator may switch threads: before locks, interlocked operations, calls on collections, and accesses to
/// fields and array elements.
/// </summary>
/// <param name="module">The module to change.</param>
/// <param name="hook">The hook type of the runtime.</param>
/// <param name="isPackage">Whether the module is not the program's own code. Its collections are then not checked for races.</param>
internal sealed class SwitchPoints(ModuleDefinition module, HookType hook, bool isPackage)
{
    // Longer methods of packages fill generated tables, and the cost of inserting code grows with the square of their length.
    private const int PackageInstructionsMax = 10_000;

    private readonly CodeFacts _facts = new();
    private readonly AccessLabels _labels = new();
    private readonly PackageHook _package = new(module, hook);

    // A switch in a test framework finds nothing that its user could correct. Its static constructors are still marked.
    private readonly bool _isTestFramework = TestFrameworks.Contains(Path.GetFileNameWithoutExtension(module.Name));

    /// <summary>Whether the assembly is a copy or another version of a framework assembly. These get no switch points.</summary>
    public static bool IsFramework(string path, string[] frameworks) =>
        Array.Exists(frameworks, folder => File.Exists(Path.Join(folder, Path.GetFileName(path))));

    /// <summary>Also inserts the calls of the race detector, so that no switch separates one of them from its access.</summary>
    public void Insert(MemoryHook memory)
    {
        var accesses = new AccessPoints(module, memory, _facts.Resolve);
        var order = new OrderPoints(module, memory) { HasAccessPoints = !isPackage };
        order.Insert(module.GetTypes(), method => Plan(method, accesses, memory));
        foreach (MethodDefinition method in module.GetTypes().Select(static type => type.GetStaticConstructor())
            .Where(static one => one is { HasBody: true }))
        {
            method.Body.SimplifyMacros();
            ILProcessor il = method.Body.GetILProcessor();
            foreach (Instruction end in method.Body.Instructions.Where(static one => one.OpCode == OpCodes.Ret).ToArray())
            {
                il.Precede(end, Call(il, ThreadCall.EndInitializer));
            }

            CodeInsertion.InsertFirst(method, _ => Call(il, ThreadCall.BeginInitializer));
        }
    }

    private bool IsTable(MethodDefinition method) => isPackage && method.Body.Instructions.Count > PackageInstructionsMax;

    private Insertion[] Plan(MethodDefinition method, AccessPoints accesses, MemoryHook memory)
    {
        if (_isTestFramework || IsTable(method))
        {
            return [];
        }

        return isPackage ? [.. PlanMockAnswer(method, memory), .. accesses.PlanThreadLocals(method), .. PlanInPackage(method.Body)]
            : [.. accesses.Plan(method), .. accesses.PlanThreadLocals(method), .. PlanInProgram(method), .. PlanFinePoints(method, memory)];
    }

    // Moq, NSubstitute and FakeItEasy all answer through this property.
    private static IEnumerable<Insertion> PlanMockAnswer(MethodDefinition method, MemoryHook memory) =>
        method.Name == TestHooks.MockAnswer.Name && method.DeclaringType.FullName == TestHooks.MockAnswer.Type
            ? [new(method.Body.Instructions[0], memory.Of(Instruction.Create(OpCodes.Ldarg_1), MemoryEvent.UseFake))] : [];

    private IEnumerable<Insertion> PlanInPackage(MethodBody body)
    {
        HashSet<Instruction> accesses = [.. FindAccesses(body)];
        HashSet<Instruction> targets = [.. body.Instructions.SelectMany(CodeFacts.TargetsOf)];
        bool isFirstOfBlock = true;
        foreach (Instruction instruction in body.Instructions)
        {
            isFirstOfBlock |= targets.Contains(instruction);
            if (!accesses.Contains(instruction))
            {
                continue;
            }

            if (IsSynchronization(instruction))
            {
                yield return new(instruction, Call(body.GetILProcessor(), ThreadCall.SwitchInPackage));
            }
            else
            {
                yield return new(instruction, _package.NextPoint(isFirstOfBlock));
                isFirstOfBlock = false;
            }
        }
    }

    private static bool Synchronizes(MethodReference called) =>
        called.DeclaringType is { Namespace: "System.Threading", Name: "Interlocked" or "Lock" or "Monitor" or "Volatile" };

    private static bool IsSynchronization(Instruction access) => access.Previous?.OpCode.Code == Code.Volatile
        || (access.Operand is MethodReference called && Synchronizes(called));

    private IEnumerable<Insertion> PlanInProgram(MethodDefinition method)
    {
        ILProcessor il = method.Body.GetILProcessor();
        Instruction[] accesses = FindAccesses(method.Body);
        Instruction[] named = Array.FindAll(accesses, static one => !CollectionCall.IsNamedByDetector(one));
        Dictionary<Instruction, string> labels = _labels.Of(method, named);
        foreach (Instruction access in accesses)
        {
            Instruction[]? checkedPoint = CollectionCall.Show(il, hook, access);
            Instruction label = labels.TryGetValue(access, out string? text) ? il.Create(OpCodes.Ldstr, text) : il.Create(OpCodes.Ldnull);
            yield return new(access, checkedPoint ?? il.Notify(hook, ThreadCall.Switch, label));
        }
    }

    // See TestSchedule.ReachFinePoint. Plain accesses through a reference need no code here, because the race detector reports them.
    private IEnumerable<Insertion> PlanFinePoints(MethodDefinition method, MemoryHook memory)
    {
        Instruction[] operations = [.. method.Body.Instructions.Where(one => NeedsFinePoint(one) && !IsShared(one))];
        Dictionary<Instruction, string> labels = _labels.Of(method, operations);
        foreach (Instruction operation in operations)
        {
            Instruction[] code = memory.Of(Instruction.Create(OpCodes.Ldnull), MemoryEvent.FinePoint, labels.GetValueOrDefault(operation));

            // ActivityPoints keeps a reference to this call, in order to insert code after it. Inserting before the call would reuse its
            // Instruction object for the new code, so the code goes after the previous instruction instead.
            bool isNoted = operation.Operand is MethodReference { Name: "get_IsCancellationRequested" }
                && CodeInsertion.StartOf(operation) == operation;
            yield return isNoted ? new Insertion(operation.Previous, Before: [], code) : new Insertion(operation, code);
        }
    }

    private bool NeedsFinePoint(Instruction operation)
    {
        if (operation.OpCode.Code is not (Code.Call or Code.Callvirt) || operation.Operand is not MethodReference called)
        {
            return operation.Previous?.OpCode.Code == Code.Volatile;
        }

        // In "_gate.Wait()", the load of the readonly field is a switch point already.
        if (operation.Previous is { Operand: FieldReference field } load && IsShared(load) && _facts.Resolve(field)!.IsInitOnly)
        {
            return false;
        }

        // The elements of an array with several dimensions are read and written by calls.
        if (called.DeclaringType.IsArray)
        {
            return called.Name is "Get" or "Set";
        }

        bool onlyPreparesAwait = called.Name is nameof(Task.GetAwaiter) or nameof(Task.ConfigureAwait);
        return called is { HasThis: true, Name: not ".ctor" } && !onlyPreparesAwait
            && called.DeclaringType.Namespace.StartsWith("System.Threading", StringComparison.Ordinal);
    }

    // For "array[i]++" and for a field of a struct in a field, the compiler takes an address once, and then reads and writes through it.
    private Instruction[] FindAccesses(MethodBody body)
    {
        bool hasSharedAddress =
            body.Instructions.Any(one => one.OpCode.Code is Code.Ldelema or Code.Ldflda or Code.Ldsflda && IsShared(one));
        return [.. body.Instructions.Where(one => IsShared(one) || (hasSharedAddress && StoresIndirectly(one)))];
    }

    private static bool StoresIndirectly(Instruction instruction) =>
        instruction.OpCode.Code is (>= Code.Stind_Ref and <= Code.Stind_R8) or Code.Stind_I or Code.Stobj;

    private bool IsShared(Instruction instruction) => instruction.OpCode.Code switch
    {
        Code.Call or Code.Callvirt => instruction.Operand is MethodReference called
            && (Synchronizes(called) || CollectionCall.Is(called)),
        >= Code.Ldelema and <= Code.Stelem_Any => true,
        >= Code.Ldfld and <= Code.Stsfld => IsShared((FieldReference)instruction.Operand),
        _ => false,
    };

    // A readonly field cannot change, but the object that it refers to can, in framework code that has no switch points.
    private bool IsShared(FieldReference reference) => _facts.Resolve(reference) is { DeclaringType: var owner } field
        && (field.IsStatic ? !IsCompilerCache(owner) : !owner.IsValueType && !IsStateOfMethod(owner))
        && (!field.IsInitOnly || field.FieldType is { IsValueType: false, MetadataType: not MetadataType.String });

    // Cached delegates survive in a warm process, so the code that fills them must have no switch points.
    private static bool IsCompilerCache(TypeDefinition type) => type.Name.StartsWith('<');

    // The local variables of an asynchronous method or iterator: no other thread sees them.
    private static bool IsStateOfMethod(TypeDefinition type) => type.Name.Contains(">d__", StringComparison.Ordinal);

    private Instruction[] Call(ILProcessor il, ThreadCall call) => il.Notify(hook, call, il.Create(OpCodes.Ldnull));
}
