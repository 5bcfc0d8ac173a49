// A method that is compiled with runtime-async has no state machine. The runtime suspends it, and merges it with the methods that it
// awaits directly into one task. It then returns no task when it first waits, and has none of its own that could outlive a stop.
//
// This class restores the shape that the other checks rely on. The runtime still suspends the code:
//
//     async Task StopAsync(token) { code }     becomes     Task StopAsync(token) => <StopAsync>d__0.MoveNext(this, token);
//                                                          class <StopAsync>d__0 { static async Task MoveNext(@this, token) { code } }
//
// The framework and packages are not split; their merged methods are read from the runtime's continuations. The separation relies on how
// the JIT compiler matches an await, so .ci/checks/runtime-async expects the findings of an ordinary build. Generating real state
// machines is a compiler's job, and would test other code than the user ships. Hooks inside the async method would never see its own task,
// and leaving the tasks merged would need a second form of each check.

using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Gives each call of a runtime-async method a synchronous stub and its own task, as a state machine has them.</summary>
internal static class AsyncStubs
{
    private const string CompilerServices = "System.Runtime.CompilerServices";

    public static bool HasAsyncFlag(MethodDefinition method) =>
        method.HasBody && method.ImplAttributes.HasFlag(CoreStateStubs.RuntimeAsync);

    /// <summary>Any other awaitable is asked for its awaiter, as in a state machine.</summary>
    public static bool IsAwaitOfTask(Instruction call) =>
        call.Operand is MethodReference { Name: "Await", DeclaringType: { Namespace: CompilerServices, Name: "AsyncHelpers" } };

    /// <summary>Call it before any other code is inserted.</summary>
    public static void Insert(IEnumerable<MethodDefinition> methods)
    {
        foreach (MethodDefinition method in methods.Where(HasAsyncFlag).ToArray())
        {
            method.Body.SimplifyMacros();
            MethodDefinition moveNext = DeclareMoveNext(method, AddHolder(method));
            MoveCode(method, moveNext);
            SeparateAwaits(moveNext.Body);
            moveNext.Body.UseShortForms();
            WriteStub(method, moveNext);
        }
    }

    // With the attributes and the interface of a state machine, a stack trace names the source method.
    private static TypeDefinition AddHolder(MethodDefinition method)
    {
        (TypeDefinition owner, ModuleDefinition module) = (method.DeclaringType, method.Module);
        string name = Enumerable.Range(0, int.MaxValue).Select(number => $"<{method.Name.Replace('.', '-')}>d__{number}")
            .First(candidate => owner.NestedTypes.All(nested => nested.Name != candidate));
        var holder = new TypeDefinition(null, name, TypeAttributes.NestedPrivate | TypeAttributes.Abstract, module.TypeSystem.Object);
        owner.NestedTypes.Add(holder);
        CopyTypeParameters(owner, holder);
        holder.Interfaces.Add(new InterfaceImplementation(CoreType(module, CompilerServices, nameof(IAsyncStateMachine))));
        holder.CustomAttributes.Add(NewAttribute(module, nameof(CompilerGeneratedAttribute)));
        var argument = new CustomAttributeArgument(CoreType(module, nameof(System), nameof(Type)), holder);
        method.CustomAttributes.Add(NewAttribute(module, nameof(AsyncStateMachineAttribute), argument));
        return holder;
    }

    // Code refers to type parameters and to arguments by their positions, and those stay the same.
    private static MethodDefinition DeclareMoveNext(MethodDefinition method, TypeDefinition holder)
    {
        const MethodAttributes Attributes = MethodAttributes.Assembly | MethodAttributes.Static | MethodAttributes.HideBySig;
        var moveNext = new MethodDefinition(nameof(IAsyncStateMachine.MoveNext), Attributes, method.ReturnType)
        {
            ImplAttributes = (method.ImplAttributes & ~MethodImplAttributes.AggressiveInlining) | MethodImplAttributes.NoInlining
                | CoreStateStubs.PosesAsStateMachine,
        };
        holder.Methods.Add(moveNext);
        CopyTypeParameters(method, moveNext);
        if (method.HasThis)
        {
            TypeReference self = Instantiate(method.DeclaringType, holder);
            TypeReference type = method.DeclaringType.IsValueType ? new ByReferenceType(self) : self;
            moveNext.Parameters.Add(new ParameterDefinition("this", ParameterAttributes.None, type));
        }

        foreach (ParameterDefinition parameter in method.Parameters)
        {
            moveNext.Parameters.Add(new ParameterDefinition(parameter.Name, ParameterAttributes.None, parameter.ParameterType));
        }

        return moveNext;
    }

    private static void MoveCode(MethodDefinition from, MethodDefinition to)
    {
        MethodBody source = from.Body, target = to.Body;
        target.InitLocals = source.InitLocals;
        source.Variables.ToList().ForEach(target.Variables.Add);
        source.ExceptionHandlers.ToList().ForEach(target.ExceptionHandlers.Add);
        foreach (Instruction instruction in source.Instructions)
        {
            if (instruction.Operand is ParameterDefinition parameter)
            {
                // The index of "this" is -1.
                instruction.Operand = to.Parameters[parameter.Index + (from.HasThis ? 1 : 0)];
            }

            target.Instructions.Add(instruction);
        }

        MethodDebugInformation symbols = from.DebugInformation;
        symbols.SequencePoints.ToList().ForEach(to.DebugInformation.SequencePoints.Add);
        to.DebugInformation.Scope = symbols.Scope;
        symbols.SequencePoints.Clear();
        symbols.Scope = null;
    }

    private static void SeparateAwaits(MethodBody body)
    {
        ILProcessor il = body.GetILProcessor();
        foreach (Instruction wait in body.Instructions.Where(IsAwaitOfTask).ToArray())
        {
            Array.ForEach(KeepTask(), added => il.InsertBefore(wait, added));
        }
    }

    // The JIT compiler omits the task of a call that is awaited or returned by the very next instruction.
    private static Instruction[] KeepTask() => [Instruction.Create(OpCodes.Dup), Instruction.Create(OpCodes.Pop)];

    private static void WriteStub(MethodDefinition method, MethodDefinition moveNext)
    {
        method.ImplAttributes &= ~CoreStateStubs.RuntimeAsync;
        method.Body = new MethodBody(method);
        ILProcessor il = method.Body.GetILProcessor();
        ParameterDefinition[] arguments = method.HasThis ? [method.Body.ThisParameter, .. method.Parameters] : [.. method.Parameters];
        foreach (ParameterDefinition parameter in arguments)
        {
            il.Emit(OpCodes.Ldarg, parameter);
        }

        il.Emit(OpCodes.Call, ReferenceFrom(method, moveNext));
        Array.ForEach(KeepTask(), il.Append);
        il.Emit(OpCodes.Ret);
        method.Body.UseShortForms();
    }

    private static MethodReference ReferenceFrom(MethodDefinition caller, MethodDefinition moveNext)
    {
        MethodReference reference = moveNext;
        if (moveNext.DeclaringType.HasGenericParameters)
        {
            reference = new MethodReference(moveNext.Name, moveNext.ReturnType, Instantiate(moveNext.DeclaringType, caller.DeclaringType));
            moveNext.Parameters.ToList().ForEach(parameter => reference.Parameters.Add(new ParameterDefinition(parameter.ParameterType)));
            moveNext.GenericParameters.ToList().ForEach(_ => reference.GenericParameters.Add(new GenericParameter(reference)));
        }

        if (!caller.HasGenericParameters)
        {
            return reference;
        }

        var instance = new GenericInstanceMethod(reference);
        caller.GenericParameters.ToList().ForEach(instance.GenericArguments.Add);
        return instance;
    }

    /// <summary>Applies a type to the type parameters of another one.</summary>
    private static TypeReference Instantiate(TypeDefinition type, TypeDefinition context) =>
        type.HasGenericParameters ? type.MakeGenericInstanceType([.. context.GenericParameters]) : type;

    private static void CopyTypeParameters(IGenericParameterProvider from, IGenericParameterProvider to)
    {
        foreach (GenericParameter parameter in from.GenericParameters)
        {
            // Only an interface or a delegate may be variant.
            var copy = new GenericParameter(parameter.Name, to)
            {
                Attributes = parameter.Attributes & ~GenericParameterAttributes.VarianceMask,
            };
            foreach (GenericParameterConstraint constraint in parameter.Constraints)
            {
                copy.Constraints.Add(new GenericParameterConstraint(constraint.ConstraintType));
            }

            to.GenericParameters.Add(copy);
        }
    }

    private static CustomAttribute NewAttribute(ModuleDefinition module, string name, params CustomAttributeArgument[] arguments)
    {
        TypeReference type = CoreType(module, CompilerServices, name);
        var constructor = new MethodReference(".ctor", module.TypeSystem.Void, type) { HasThis = true };
        var attribute = new CustomAttribute(constructor);
        foreach (CustomAttributeArgument argument in arguments)
        {
            constructor.Parameters.Add(new ParameterDefinition(argument.Type));
            attribute.ConstructorArguments.Add(argument);
        }

        return attribute;
    }

    private static TypeReference CoreType(ModuleDefinition module, string space, string name) =>
        new(space, name, module, module.TypeSystem.CoreLibrary);
}
