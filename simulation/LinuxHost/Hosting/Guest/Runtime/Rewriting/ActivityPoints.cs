using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator whether the code of a class does its job, or has noticed a stop and cleans up.</summary>
internal sealed class ActivityPoints(HookType hook)
{
    /// <summary>Reads the original code of a class and of its lambdas and async methods. Each result changes one method.</summary>
    public IEnumerable<Action> Plan(TypeDefinition type) =>
        from method in MethodsOf(type)
        where method is { HasBody: true, IsConstructor: false }
        let points = (Point[])[.. CleanUpsOf(method.Body), .. method.Body.Instructions.Select(one => PointAt(one, type)).OfType<Point>()]
        where points is not []
        select (Action)(() => Insert(method.Body, points));

    private static IEnumerable<MethodDefinition> MethodsOf(TypeDefinition type) =>
        type.Methods.Concat(type.NestedTypes.Where(static nested => nested.Name.StartsWith('<')).SelectMany(MethodsOf));

    private static IEnumerable<Point> CleanUpsOf(MethodBody body)
    {
        // The finally block of a lock or a using statement also runs in the middle of a job.
        foreach (ExceptionHandler handler in body.ExceptionHandlers.Where(handler => IsInSource(handler, body.Method)))
        {
            yield return new(handler.HandlerStart, ThreadCall.CleanUp);
        }

        int outerStart = int.MaxValue;
        foreach (Instruction jump in body.Instructions.Reverse())
        {
            if (jump is { Operand: Instruction start, Next: { } exit } && start.Offset < jump.Offset && jump.Offset < outerStart
                && MayWait(body, start, jump))
            {
                outerStart = start.Offset;
                yield return new(exit, ThreadCall.CleanUp);
            }
        }
    }

    // A stop cannot have ended a loop that only computes. An async method waits only where it awaits.
    private static bool MayWait(MethodBody body, Instruction start, Instruction end)
    {
        Instruction[] awaits = [.. body.Instructions.Where(IsAwait)];
        return awaits is [] || Array.Exists(awaits, one => one.Offset >= start.Offset && one.Offset < end.Offset);
    }

    private static bool IsAwait(Instruction call) =>
        call.Operand is MethodReference { Name: "GetAwaiter" } || AsyncStubs.IsAwaitOfTask(call);

    private static bool IsInSource(ExceptionHandler handler, MethodDefinition method) =>
        !method.Module.HasSymbols || method.DebugInformation.SequencePoints.Any(point =>
            !point.IsHidden && point.Offset >= handler.HandlerStart.Offset && point.Offset < (handler.HandlerEnd?.Offset ?? int.MaxValue));

    private static Point? PointAt(Instruction instruction, TypeDefinition type) => instruction.Operand switch
    {
        FieldReference { DeclaringType: { IsValueType: false, Name: not ['<', ..] } } field when KindOf(instruction, field) is { } kind =>
            new(CodeInsertion.StartOf(instruction), kind, field.Name.TrimStart('<').Split('>')[0]),
        FieldReference { Name: not ['<', ..] } variable when ChangesCapturedVariable(instruction, variable) =>
            new(CodeInsertion.StartOf(instruction), ThreadCall.ResetState, variable.Name),
        MethodReference called when instruction.OpCode.Code is Code.Call or Code.Callvirt
            && CodeInsertion.StartOf(instruction) == instruction => PointAt(instruction, called, type),
        _ => null,
    };

    private static Point? PointAt(Instruction call, MethodReference called, TypeDefinition type) => NameOf(called) switch
    {
        ("System.Threading", "get_IsCancellationRequested") => new(call, ThreadCall.CleanUp) { NeedsTrue = true },
        ("System.Collections.Concurrent" or "System.Threading.Channels", "Add" or "TryAdd" or "Enqueue" or "TryWrite" or "WriteAsync") =>
            new(call, ThreadCall.ChangeState, called.DeclaringType.Name.Split('`')[0]),
        ("System.Threading", "Set" or "Signal") or ("System.Threading.Tasks", "SetResult" or "TrySetResult") =>
            new(call, ThreadCall.ResetState, called.DeclaringType.Name),
        (_, "Invoke" or nameof(IObserver<>.OnNext)) when called.HasThis => StackTypes.Close(called.ReturnType, called).Name switch
        {
            "Void" => new(call, KindOfCallBack(called, type), called.Name),
            nameof(Task) or nameof(ValueTask) => new(call, KindOfCallBack(called, type)),
            _ => null,
        },

        // The handler of a log writes what it gets. A fixed text only shows that the handler has run.
        _ => WritesText(called, type) && call.Previous?.OpCode.Code != Code.Ldstr ? new(call, ThreadCall.WriteText) : null,
    };

    private static bool WritesText(MethodReference called, TypeDefinition caller) =>
        called is { ReturnType.MetadataType: MetadataType.Void, Name: not ".ctor" } && called.DeclaringType.Scope != caller.Module
        && called.Parameters.Count(static parameter => IsText(parameter.ParameterType)) == 1;

    private static (string Namespace, string Name) NameOf(MethodReference called) => (called.DeclaringType.Namespace, called.Name);

    // The handlers of a test usually count their calls in a captured variable.
    private static bool ChangesCapturedVariable(Instruction access, FieldReference field) =>
        field.DeclaringType.Name.StartsWith("<>c__DisplayClass", StringComparison.Ordinal) && access is { OpCode.Code: Code.Stfld }
            or { OpCode.Code: Code.Ldflda, Next.Operand: MethodReference { Name: "Increment" } };

    // A delegate of a log gets a text, perhaps with a level, an exception or the values for the text; or it gets the logger itself.
    // An event with a text, such as LineReceived, delivers data instead.
    private static ThreadCall KindOfCallBack(MethodReference invoke, TypeDefinition caller)
    {
        TypeReference[] types = [.. invoke.Parameters.Select(parameter => StackTypes.Close(parameter.ParameterType, invoke))];
        bool getsLogger = types is [{ FullName: "Microsoft.Extensions.Logging.ILogger" }, ..];
        bool getsOnlyText = Array.Exists(types, IsText) && Array.TrueForAll(types, static type => IsText(type) || GoesWithText(type));
        bool isEvent = invoke.Name != "Invoke" || caller.Events.Any(one => one.EventType.FullName == invoke.DeclaringType.FullName);
        return getsLogger || (getsOnlyText && !isEvent) ? ThreadCall.PassText : ThreadCall.CallBack;
    }

    private static bool IsText(TypeReference type) =>
        type.FullName is "System.String" or "System.FormattableString" or "System.Func`1<System.String>";

    private static bool GoesWithText(TypeReference type) =>
        type.FullName is "System.Exception" or "System.Object[]"
        || (type.IsValueType && StackTypes.Resolve(type.Resolve) is { IsEnum: true });

    // Work that ends resets its flags and counts itself down.
    private static ThreadCall? KindOf(Instruction access, FieldReference field) => access.OpCode.Code switch
    {
        Code.Ldflda or Code.Ldsflda when access.Next.Operand is MethodReference { Name: "Increment" } => ThreadCall.ChangeState,
        Code.Ldflda when TypeOf(field).IsPrimitive => ThreadCall.ResetState,
        Code.Ldfld when TypeOf(field).MetadataType is MetadataType.Boolean or MetadataType.Int32 or MetadataType.ValueType
            || access.Next.OpCode.FlowControl == FlowControl.Cond_Branch => ThreadCall.ReadFlag,
        Code.Stfld or Code.Stsfld => CodeInsertion.StartOf(access).Previous?.OpCode.Code is Code.Ldnull or Code.Ldc_I4_0 or Code.Sub
            ? ThreadCall.ResetState
            : ThreadCall.ChangeState,
        _ => null,
    };

    private static TypeReference TypeOf(FieldReference field) => (field.FieldType as IModifierType)?.ElementType ?? field.FieldType;

    private void Insert(MethodBody body, Point[] points)
    {
        body.SimplifyMacros();
        ILProcessor il = body.GetILProcessor();
        Insertion.Apply(body, [.. Enumerable.Reverse(points).Select(point => InsertionOf(il, point))]);
        body.UseShortForms();
    }

    // A delegate such as lines.Add runs none of the user's code, so only its target shows that it collects the text.
    private Instruction[] NotifyWithDelegate(ILProcessor il)
    {
        TypeSystem types = il.Body.Method.Module.TypeSystem;
        (VariableDefinition text, VariableDefinition handler) = (new(types.String), new(types.Object));
        il.Body.Variables.Add(text);
        il.Body.Variables.Add(handler);
        return
        [
            il.Create(OpCodes.Stloc, text), il.Create(OpCodes.Dup), il.Create(OpCodes.Stloc, handler), il.Create(OpCodes.Ldloc, text),
            .. il.Notify(hook, ThreadCall.PassText, il.Create(OpCodes.Ldloc, handler)),
        ];
    }

    private Insertion InsertionOf(ILProcessor il, Point point)
    {
        Instruction subject = point.Name is null ? il.Create(OpCodes.Ldnull) : il.Create(OpCodes.Ldstr, point.Name);
        Instruction[] notification = point.PassesOneString ? NotifyWithDelegate(il) : il.Notify(hook, point.Call, subject);
        if (point.Call is ThreadCall.CallBack or ThreadCall.PassText)
        {
            return new Insertion(point.At, notification, il.Notify(hook, ThreadCall.EndCallBack, il.Create(OpCodes.Ldnull)));
        }

        Instruction end = il.Create(OpCodes.Nop);
        return point.NeedsTrue
            ? new Insertion(point.At, [], [il.Create(OpCodes.Dup), il.Create(OpCodes.Brfalse, end), .. notification, end])
            : new Insertion(point.At, notification);
    }

    private sealed record Point(Instruction At, ThreadCall Call, string? Name = null)
    {
        /// <summary>Whether it follows a call, and only if that has returned true.</summary>
        public bool NeedsTrue { get; init; }

        /// <summary>Whether it invokes a delegate like <c>Action&lt;string&gt;</c>.</summary>
        public bool PassesOneString => this is { Call: ThreadCall.PassText, Name: not null }
            && At.Operand is MethodReference { Parameters: [var only] } invoke
            && StackTypes.Close(only.ParameterType, invoke).FullName == "System.String";
    }
}
