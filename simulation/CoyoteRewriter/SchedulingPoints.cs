// Coyote switches threads at tasks, locks and atomic operations, and on request at fields, but not in async methods and properties, nor
// at static fields and array elements. This pass adds a scheduling point before all of those. Each has its source line, so that the report
// of a failure can show the last steps.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts a call before each access to memory that threads may share.</summary>
internal static class SchedulingPoints
{
    private const string Collections = "System.Collections.Generic";

    internal static void AddTo(ModuleDefinition module)
    {
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module))
        {
            if (method is { IsConstructor: true, IsStatic: true })
            {
                MarkInitializer(method.Body, module);
            }
            else
            {
                (Instruction Place, Instruction[] Added)[] hooks = [.. method.Body.Instructions.Select(one => (one, HookFor(method, one)))];
                CodeEdits.InsertBefore(method.Body, Array.FindAll(hooks, static one => one.Added.Length > 0));
            }
        }
    }

    // A static constructor runs only in the first schedule, and under a lock of the runtime that Coyote does not see.
    private static void MarkInitializer(MethodBody body, ModuleDefinition module)
    {
        Instruction[] returns = [.. body.Instructions.Where(static one => one.OpCode == OpCodes.Ret)];
        CodeEdits.InsertBefore(body, [.. returns.Select(one => (one, (Instruction[])[CodeEdits.CallHook(module, "LeaveInitializer")]))]);
        body.Instructions.Insert(0, CodeEdits.CallHook(module, "EnterInitializer"));
    }

    private static Instruction[] HookFor(MethodDefinition method, Instruction instruction)
    {
        if (StepOf(method, instruction) is not var (hook, subject))
        {
            return [];
        }

        SequencePoint? point = AssemblyReview.PointOf(method, instruction.Offset);
        string place = point is null ? AssemblyReview.NameOf(method) : $"{point.Document.Url.Split('/', '\\')[^1]}:{point.StartLine}";
        TypeReference text = method.Module.TypeSystem.String;
        Instruction[] texts = [Instruction.Create(OpCodes.Ldstr, subject), Instruction.Create(OpCodes.Ldstr, place)];
        if (!hook.EndsWith("Collection", StringComparison.Ordinal))
        {
            return [.. texts, CodeEdits.CallHook(method.Module, hook, text, text)];
        }

        // The collection lies on the stack below the arguments.
        var called = (MethodReference)instruction.Operand;
        VariableDefinition[] arguments = [.. called.Parameters.Select(one => new VariableDefinition(Close(one.ParameterType, called)))];
        Array.ForEach(arguments, method.Body.Variables.Add);
        return
        [
            .. arguments.Reverse().Select(static one => Instruction.Create(OpCodes.Stloc, one)), Instruction.Create(OpCodes.Dup), .. texts,
            CodeEdits.CallHook(method.Module, hook, method.Module.TypeSystem.Object, text, text),
            .. arguments.Select(static one => Instruction.Create(OpCodes.Ldloc, one)),
        ];
    }

    /// <summary>Replaces the type parameters in the signature of a method by the type arguments of a call.</summary>
    private static TypeReference Close(TypeReference type, MethodReference called) => type switch
    {
        GenericParameter parameter =>
            ((IGenericInstance)(parameter.Type == GenericParameterType.Type ? called.DeclaringType : (MemberReference)called))
                .GenericArguments[parameter.Position],
        ByReferenceType reference => new ByReferenceType(Close(reference.ElementType, called)),
        IModifierType modified => Close(modified.ElementType, called),
        ArrayType array => new ArrayType(Close(array.ElementType, called)),
        GenericInstanceType generic =>
            generic.ElementType.MakeGenericInstanceType([.. generic.GenericArguments.Select(argument => Close(argument, called))]),
        _ => type,
    };

    private static (string Hook, string Subject)? StepOf(MethodDefinition method, Instruction instruction) => instruction switch
    {
        { OpCode.Code: Code.Ldfld or Code.Ldsfld, Operand: FieldReference field } when IsShared(field) => ("Read", NameOf(field)),
        { OpCode.Code: Code.Stfld or Code.Stsfld, Operand: FieldReference field } when IsShared(field) && !Initializes(method, field) =>
            ("Write", NameOf(field)),
        { OpCode.Code: Code.Ldflda or Code.Ldsflda, Operand: FieldReference field } when IsShared(field) => ("Read", NameOf(field)),
        { OpCode.Code: (>= Code.Ldelem_I1 and <= Code.Ldelem_Ref) or Code.Ldelem_Any } => ("Read", IndirectIn(method)),
        { OpCode.Code: (>= Code.Ldind_I1 and <= Code.Ldind_Ref) or Code.Ldobj } => ("Read", IndirectIn(method)),
        { OpCode.Code: (>= Code.Stelem_I and <= Code.Stelem_Ref) or Code.Stelem_Any } => ("Write", IndirectIn(method)),
        { OpCode.Code: (>= Code.Stind_Ref and <= Code.Stind_R8) or Code.Stobj } => ("Write", IndirectIn(method)),
        { Previous.OpCode.Code: Code.Constrained } => null,
        { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called } => StepOf(called),
        _ => null,
    };

    private static (string Hook, string Subject)? StepOf(MethodReference called) => called switch
    {
        { Name: "Enter", DeclaringType.FullName: "System.Threading.Monitor" } => ("Wait", "asks for a lock"),
        { Name: "AwaitUnsafeOnCompleted" or "AwaitOnCompleted" } => ("Wait", "awaits"),
        { Name: "get_Count", DeclaringType.Namespace: Collections } => ("Read", $"{NameOf(called.DeclaringType)}.Count"),
        { HasThis: true, Name: not ".ctor", DeclaringType: { IsValueType: false, Namespace: Collections } } =>
            (AccessHooks.Mutates(called) ? "ChangeCollection" : "ReadCollection", $"{NameOf(called.DeclaringType)}.{called.Name}"),
        _ => null,
    };

    // Of the compiler's types, only closures are shared. Its caches of delegates are filled in the first schedule, and not in a replay's.
    private static bool IsShared(FieldReference field) =>
        (IsClosure(field.DeclaringType) ? !field.Name.Contains('<', StringComparison.Ordinal) : field.DeclaringType.Name is not ['<', ..])
        && !(field.DeclaringType.GetElementType() is TypeDefinition && field.Resolve() is { IsInitOnly: true })
        && field.DeclaringType.Namespace != "System";

    private static bool IsClosure(TypeReference type) => type.Name.StartsWith("<>c__DisplayClass", StringComparison.Ordinal);

    private static bool Initializes(MethodDefinition method, FieldReference field) =>
        method.IsConstructor && field.DeclaringType.GetElementType() == method.DeclaringType && field.Resolve() is { IsStatic: false };

    private static string IndirectIn(MethodDefinition method) => $"an element or reference in {AssemblyReview.NameOf(method)}";

    private static string NameOf(TypeReference type) => type.Name.Split('`')[0];

    // The field of a property is <Name>k__BackingField.
    private static string NameOf(FieldReference field) => IsClosure(field.DeclaringType) ? field.Name
        : $"{NameOf(field.DeclaringType)}.{field.Name.TrimStart('<').Split('>')[0]}";
}
