// The instructions are interpreted in their order, with a Value for each entry of the stack. After a jump, a variable may have any Value
// that the method stores in it, and a second pass lets the start of a loop see what its end has stored. Conditions are not evaluated, so
// the result is what the method may do.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>Follows the parts of an object through the code of one method, and collects the effects on them.</summary>
internal sealed class MethodFlow
{
    private const int Passes = 2;
    private const string Equality = "op_Equality";

    private readonly MethodBody _body;
    private readonly Func<Instruction, Value[], MethodSummary> _call;
    private readonly GuardedEffects _effects;

    // The keys are parameters, local variables, and the names of the fields of a state machine.
    private readonly Dictionary<object, Value> _variables = [];
    private readonly Dictionary<object, Value> _storedInBlock = [];
    private readonly Dictionary<Instruction, Value[]> _stacksAtTargets = [];
    private readonly bool _isStateMachine;
    private List<Value> _stack = [];
    private Value _result;

    /// <param name="method">Must have a body.</param>
    /// <param name="arguments">Begins with the receiver, if there is one.</param>
    /// <param name="call">Analyzes a call instruction with its arguments.</param>
    public MethodFlow(MethodDefinition method, Value[] arguments, Func<Instruction, Value[], MethodSummary> call)
    {
        MethodDefinition? steps = StateMachineOf(method);
        (_body, _call, _isStateMachine) = ((steps ?? method).Body, call, steps is not null);
        _body.SimplifyMacros();
        _effects = new GuardedEffects(_body);
        ParameterDefinition[] parameters = method.HasThis ? [method.Body.ThisParameter, .. method.Parameters] : [.. method.Parameters];
        foreach ((ParameterDefinition parameter, Value argument) in parameters.Zip(arguments))
        {
            string field = parameter.Index < 0 ? "<>4__this" : parameter.Name;
            _variables[_isStateMachine ? field : parameter] = argument;
        }
    }

    public MethodSummary Run()
    {
        for (int pass = 0; pass < Passes; pass++)
        {
            foreach (Instruction instruction in _body.Instructions)
            {
                Arrive(instruction);
                Execute(instruction);
            }
        }

        return new MethodSummary(_effects.Unguarded(), _isStateMachine ? default : _result);
    }

    private static MethodDefinition? StateMachineOf(MethodDefinition method)
    {
        CustomAttribute? marker = method.CustomAttributes
            .FirstOrDefault(static one => one.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal));
        var machine = marker?.ConstructorArguments[0].Value as TypeReference;
        return machine?.Resolve()?.Methods.FirstOrDefault(static one => one.Name == "MoveNext");
    }

    private static bool IsPlain(TypeReference type) =>
        (type is IModifierType modified ? modified.ElementType : type) is { IsPrimitive: true } or { MetadataType: MetadataType.String };

    // "if (_method == null)" calls an operator if the class has one, as MethodInfo and Uri do.
    private static bool TestsForNull(Instruction call) => call is
    {
        Operand: MethodReference { Name: Equality or "op_Inequality" },
        Previous.OpCode.Code: Code.Ldnull,
        Next.OpCode.Code: Code.Brtrue or Code.Brfalse,
    };

    private static int PopsOf(OpCode code) => code.StackBehaviourPop switch
    {
        StackBehaviour.Pop0 or StackBehaviour.PopAll or StackBehaviour.Varpop => 0,
        StackBehaviour.Pop1 or StackBehaviour.Popi or StackBehaviour.Popref => 1,
        StackBehaviour.Popi_popi_popi or (>= StackBehaviour.Popref_popi_popi and <= StackBehaviour.Popref_popi_popref) => 3,
        _ => 2,
    };

    private void Arrive(Instruction instruction)
    {
        Value[]? jumped = _stacksAtTargets.GetValueOrDefault(instruction);
        if (instruction.Previous?.OpCode.FlowControl is null or FlowControl.Branch or FlowControl.Return or FlowControl.Throw)
        {
            _storedInBlock.Clear();
            _stack = [.. jumped ?? []];
        }
        else if (jumped?.Length == _stack.Count)
        {
            _storedInBlock.Clear();
            _stack = [.. _stack.Zip(jumped, static (one, other) => one.Or(other))];
        }
    }

    // A handler begins with an exception on the stack, which is missing here.
    private Value[] Pop(int count)
    {
        var values = new Value[count];
        for (int i = count - 1; i >= 0 && _stack.Count > 0; i--)
        {
            values[i] = _stack[^1];
            _stack.RemoveAt(_stack.Count - 1);
        }

        return values;
    }

    private void Execute(Instruction instruction)
    {
        if (instruction.OpCode.FlowControl == FlowControl.Call && instruction.Operand is IMethodSignature called)
        {
            Call(instruction, called);
            return;
        }

        Value[] operands = Pop(instruction.OpCode.Code == Code.Ret ? 1 : PopsOf(instruction.OpCode));
        Value result = instruction.Operand is FieldReference field ? UseField(instruction, field, operands)
            : Evaluate(instruction, operands);
        if (instruction.OpCode.StackBehaviourPush != StackBehaviour.Push0)
        {
            _stack.AddRange(instruction.OpCode.Code == Code.Dup ? [result, result] : [result]);
        }

        if (instruction.Operand is Instruction target)
        {
            Value[] known = _stacksAtTargets.GetValueOrDefault(target, []);
            _stacksAtTargets[target] = [.. _stack.Select((value, index) => value.Or(known.ElementAtOrDefault(index)))];
        }
    }

    private void Call(Instruction call, IMethodSignature called)
    {
        bool creates = call.OpCode.Code == Code.Newobj;
        bool hasExtraOperand = call.OpCode.Code == Code.Calli || (called.HasThis && !creates);
        Value[] arguments = Pop(called.Parameters.Count + (hasExtraOperand ? 1 : 0));
        if (TestsForNull(call) && arguments[0].Path is { } tested)
        {
            _effects.AddTestForNull(call.Next, tested, isTrueIfNull: ((MethodReference)called).Name == Equality);
        }

        MethodSummary summary = called is MethodReference ? _call(call, creates ? [default, .. arguments] : arguments) : MethodSummary.None;
        foreach (MethodEffect effect in summary.Effects)
        {
            _effects.Add(call, effect);
        }

        bool isFromCaller = Array.Exists(arguments, static one => one.IsFromCaller);
        if (creates)
        {
            // As in "_head = new Node(item, _head)".
            string? source = Array.FindLast(arguments, static one => one.Path is not null).Path;
            _stack.Add(new Value(Source: source, IsComputed: true, IsFromCaller: isFromCaller));
        }
        else if ((called.ReturnType is IModifierType modified ? modified.ElementType : called.ReturnType).MetadataType != MetadataType.Void)
        {
            _stack.Add(summary.Result with { IsFromCaller = isFromCaller });
        }
    }

    private Value Evaluate(Instruction instruction, Value[] operands)
    {
        switch (instruction.OpCode.Code)
        {
            case Code.Ldarg or Code.Ldloc:
                return Load(instruction.Operand);
            case Code.Ldarga or Code.Ldloca:
                return new Value(IsFromCaller: _variables.GetValueOrDefault(instruction.Operand).IsFromCaller);
            case Code.Starg or Code.Stloc:
                return Assign(instruction.Operand, operands[0]);
            case Code.Ret:
                return _result = _result.Or(operands[0]);
            case Code.Dup or Code.Castclass or Code.Isinst or Code.Box or Code.Unbox_Any:
                return operands[0];
            case Code.Brtrue or Code.Brfalse when operands[0].Path is { } tested:
                _effects.AddTestForNull(instruction, tested, isTrueIfNull: false);
                return default;
            case Code.Brtrue or Code.Brfalse when operands[0].IsTrue is { } isTrue:
                _effects.AddConstantTest(instruction, isTrue);
                return default;
            case Code.Ldc_I4:
                return new Value { IsTrue = (int)instruction.Operand != 0 };
            case Code.Ldelema or Code.Ldelem_Ref when operands[0].Path is { } array:
                return new Value(FieldPath.ToElement(array));
            case >= Code.Ldelem_I1 and <= Code.Ldelem_R8 when operands[0].Path is { } array:
                return new Value(Source: FieldPath.ToElement(array));
            case Code.Ldind_Ref or Code.Ldobj:
                return operands[0];
            case >= Code.Ldind_I1 and <= Code.Ldind_R8:
                return new Value(Source: operands[0].Path, IsFromCaller: operands[0].IsFromCaller);
            case (>= Code.Stelem_I and <= Code.Stelem_Ref) or Code.Stelem_Any when operands[0].Path is { } array:
                return Store(instruction, FieldPath.ToElement(array), operands[2], isLink: false);
            case (>= Code.Stind_Ref and <= Code.Stind_R8) or Code.Stobj when operands[0].Path is { } address:
                return Store(instruction, address, operands[1], isLink: false);
            default:
                // Setting or clearing a bit has the same result if it is done twice.
                bool computes = instruction.OpCode.Code is Code.Add or Code.Sub or Code.Xor or (>= Code.Add_Ovf and <= Code.Sub_Ovf_Un);
                return operands.Aggregate(new Value(IsComputed: computes), static (all, one) => all.Or(one)) with { Path = null };
        }
    }

    private Value UseField(Instruction access, FieldReference field, Value[] operands)
    {
        Code code = access.OpCode.Code;
        if (code is not (Code.Ldfld or Code.Ldflda or Code.Stfld))
        {
            return default;
        }

        if (_isStateMachine && field.DeclaringType.Name == _body.Method.DeclaringType.Name)
        {
            return code == Code.Stfld ? Assign(field.Name, operands[1])
                : code == Code.Ldfld ? Load(field.Name) : default;
        }

        if (operands[0].Path is not { } owner)
        {
            return new Value(IsFromCaller: operands[0].IsFromCaller);
        }

        string path = MemberKeys.PathTo(owner, field);
        if (code == Code.Stfld)
        {
            bool isLink = owner != FieldPath.Self && field.FieldType.Name == field.DeclaringType.Name;
            return Store(access, path, operands[1], isLink);
        }

        bool isVolatile = access.Previous.OpCode.Code == Code.Volatile;
        _effects.Add(access, new MethodEffect(isVolatile ? EffectKind.ReadVolatile : EffectKind.Read, FieldPath.RootOf(path)));
        if (FieldPath.IsInnerObject(owner) && !isVolatile && field.Resolve() is { IsInitOnly: false })
        {
            _effects.Add(access, new MethodEffect(EffectKind.Call, owner, MethodKey.OfField(field.Name)));
        }

        return code == Code.Ldfld && IsPlain(field.FieldType) ? new Value(Source: path) : new Value(path);
    }

    private Value Load(object variable) =>
        _storedInBlock.TryGetValue(variable, out Value value) ? value : _variables.GetValueOrDefault(variable);

    private Value Assign(object variable, Value value)
    {
        _variables[variable] = _variables.GetValueOrDefault(variable).Or(value);
        return _storedInBlock[variable] = value with { IsTrue = null };
    }

    private Value Store(Instruction store, string path, Value value, bool isLink)
    {
        bool isUpdate = value.IsComputed && value.Source == path;
        bool keepsArgument = value.IsFromCaller && (isLink || FieldPath.IsInArray(path));
        _effects.Add(store, new MethodEffect(isUpdate || keepsArgument ? EffectKind.Change : EffectKind.Store, path));
        return default;
    }
}
