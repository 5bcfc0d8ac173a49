// Coyote starts a thread for each continuation, and waits until that thread runs. This pass changes the copy of Microsoft.Coyote.dll in the
// output of a test project, so that it asks simulation/Library/Coyote/Hooks/OperationHooks.cs for threads. It changes no choice of Coyote,
// except that simulation/Library/Coyote/Hooks/SchedulerHooks.cs takes part in each step.

using Mono.Cecil;
using Mono.Cecil.Cil;
using static SimGraph.CoyoteRewriter.CoyoteModule;

namespace SimGraph.CoyoteRewriter;

/// <summary>Redirects the calls with which Coyote's runtime creates, starts, wakes and pauses the thread of an operation.</summary>
internal sealed class ThreadHooks(CoyoteModule module)
{
    private const string Runtime = "Runtime.CoyoteRuntime";
    private const string Section = "Runtime.SynchronizedSection";
    private const string Hooks = "OperationHooks";
    private const string Scheduler = "SchedulerHooks";

    private TypeReference Object => module.Types.Object;

    private TypeDefinition Operation => module.TypeOf("Runtime.ControlledOperation");

    internal static void AddTo(CoyoteModule module)
    {
        var hooks = new ThreadHooks(module);
        hooks.Operation.Fields.Add(new FieldDefinition("Deferred", FieldAttributes.Assembly, hooks.Object));
        module.Edit(Runtime, "CreateControlledThread", hooks.DeferCreation);
        module.Edit(Runtime, "StartControlledThread", hooks.EnableWithoutThread);
        module.Edit(Runtime, "ScheduleNextOperation", hooks.RedirectSignals);
        module.Edit(Runtime, "PauseOperation", hooks.RedirectWait);
        module.Edit(Runtime, "SetCurrentExecutionContext", hooks.AnnounceOperation);
        module.Edit(Runtime, "CleanCurrentExecutionContext", hooks.AnnounceEnd);
        module.Edit(Runtime, "ProcessUnhandledExceptionInOperation", hooks.AnnounceFailure);
        module.Edit(Runtime, "IsThreadControlled", hooks.RecognizeThread);
        module.Edit(Section, "InvokeAction", body => hooks.AnnounceLock(body, "EnterScheduler"));
        module.Edit(Section, "Dispose", body => hooks.AnnounceLock(body, "LeaveScheduler"));
        module.Edit(Runtime, "ScheduleNextOperation", hooks.AnnounceStep);
    }

    private static ParameterDefinition ParameterOf(MethodBody body, string name) =>
        body.Method.Parameters.Single(parameter => parameter.Name == name);

    // The old instruction stays as the first new one, because it may be the target of a branch.
    private static void Replace(MethodBody body, Instruction old, params Instruction[] replacement)
    {
        (old.OpCode, old.Operand) = (OpCodes.Nop, null);
        Insert(body, body.Instructions.IndexOf(old) + 1, replacement);
    }

    private static void Insert(MethodBody body, int index, params Instruction[] added)
    {
        foreach (Instruction instruction in added)
        {
            body.Instructions.Insert(index++, instruction);
        }
    }

    // thread = OperationHooks.Create(start, maxStackSize, this, op, logic); if (thread is null) return null;
    private void DeferCreation(MethodBody body)
    {
        Instruction creation = body.Instructions.Single(static one => IsCallOf(one, "Thread", ".ctor"));
        var constructor = (MethodReference)creation.Operand;
        TypeReference[] arguments = [.. constructor.Parameters.Select(static one => one.ParameterType), Object, Object, Object];
        MethodReference hook = module.Hook(Hooks, "Create", constructor.DeclaringType, arguments);

        // The variable is a field of a closure, and its last use is the return statement.
        Instruction store = creation.Next;
        var thread = (FieldDefinition)store.Operand;
        Instruction result = body.Instructions.Last(one => one.OpCode == OpCodes.Ldfld && one.Operand == thread).Previous;
        Replace(
            body, creation, Instruction.Create(OpCodes.Ldarg_0), Instruction.Create(OpCodes.Ldarg, ParameterOf(body, "op")),
            Instruction.Create(OpCodes.Ldarg, ParameterOf(body, "logic")), Instruction.Create(OpCodes.Call, hook));
        Insert(
            body, body.Instructions.IndexOf(store) + 1, Instruction.Create(OpCodes.Ldloc, (VariableDefinition)result.Operand),
            Instruction.Create(OpCodes.Ldfld, thread), Instruction.Create(OpCodes.Brfalse, result));
    }

    // if (thread is null) op.Status = Enabled; else { this.StartOperation(op); thread.Start(); }
    private void EnableWithoutThread(MethodBody body)
    {
        Instruction start = body.Instructions.Single(static one => IsCallOf(one, "CoyoteRuntime", "StartOperation")).Previous.Previous;
        Instruction end = body.Instructions.Last(static one => one.OpCode == OpCodes.Leave);
        var original = Instruction.Create(OpCodes.Ldarg_0);
        Replace(
            body, start, Instruction.Create(OpCodes.Ldarg, ParameterOf(body, "thread")), Instruction.Create(OpCodes.Brtrue, original),
            Instruction.Create(OpCodes.Ldarg, ParameterOf(body, "op")), Constant("OperationStatus", "Enabled"),
            Instruction.Create(OpCodes.Stfld, Operation.Fields.Single(static field => field.Name == "Status")),
            Instruction.Create(OpCodes.Br, end), original);
    }

    // OperationHooks.Resume(next, type == SchedulingPointType.Complete)
    private void RedirectSignals(MethodBody body)
    {
        MethodReference hook = module.Hook(Hooks, "Resume", module.Types.Void, Object, module.Types.Boolean);
        foreach (Instruction signal in body.Instructions.Where(static one => IsCallOf(one, "ControlledOperation", "Signal")).ToArray())
        {
            Replace(
                body, signal, Instruction.Create(OpCodes.Ldarg, ParameterOf(body, "type")), Constant("SchedulingPointType", "Complete"),
                Instruction.Create(OpCodes.Ceq), Instruction.Create(OpCodes.Call, hook));
        }
    }

    // OperationHooks.Pause(op)
    private void RedirectWait(MethodBody body) => Replace(
        body, body.Instructions.Single(static one => IsCallOf(one, "ControlledOperation", "WaitSignal")),
        Instruction.Create(OpCodes.Call, module.Hook(Hooks, "Pause", module.Types.Void, Object)));

    // SchedulerHooks.BeginOperation(this.SyncContext);
    private void AnnounceOperation(MethodBody body)
    {
        Instruction call = body.Instructions.Single(static one => IsCallOf(one, "SynchronizationContext", "SetSynchronizationContext"));
        call.Operand = module.Hook(Scheduler, "BeginOperation", module.Types.Void, ((MethodReference)call.Operand).DeclaringType);
    }

    // SchedulerHooks.EndOperation();
    private void AnnounceEnd(MethodBody body) =>
        Insert(body, 0, Instruction.Create(OpCodes.Call, module.Hook(Scheduler, "EndOperation", module.Types.Void)));

    // exception = SchedulerHooks.FailOperation(exception);
    private void AnnounceFailure(MethodBody body)
    {
        ParameterDefinition exception = ParameterOf(body, "exception");
        MethodReference hook = module.Hook(Scheduler, "FailOperation", exception.ParameterType, exception.ParameterType);
        Insert(
            body, 0, Instruction.Create(OpCodes.Ldarg, exception), Instruction.Create(OpCodes.Call, hook),
            Instruction.Create(OpCodes.Starg, exception));
    }

    // if (SchedulerHooks.IsControlled(thread)) return true;
    private void RecognizeThread(MethodBody body) => Insert(
        body, 0, Instruction.Create(OpCodes.Ldarg_1),
        Instruction.Create(
            OpCodes.Call, module.Hook(Scheduler, "IsControlled", module.Types.Boolean, ParameterOf(body, "thread").ParameterType)),
        Instruction.Create(OpCodes.Brfalse, body.Instructions[0]), Instruction.Create(OpCodes.Ldc_I4_1), Instruction.Create(OpCodes.Ret));

    // SchedulerHooks.EnterScheduler(this.Action == LockingAction.Acquire);
    private void AnnounceLock(MethodBody body, string hook) => Insert(
        body, 0, Instruction.Create(OpCodes.Ldarg_0),
        Instruction.Create(OpCodes.Ldfld, module.TypeOf(Section).Fields.Single(static field => field.Name == "Action")),
        Constant("SynchronizedSection/LockingAction", "Acquire"), Instruction.Create(OpCodes.Ceq),
        Instruction.Create(OpCodes.Call, module.Hook(Scheduler, hook, module.Types.Void, module.Types.Boolean)));

    // if (!SchedulerHooks.BeginStep(type == SchedulingPointType.ContinueWith)) return false;
    private void AnnounceStep(MethodBody body) => Insert(
        body, 0, Instruction.Create(OpCodes.Ldarg, ParameterOf(body, "type")), Constant("SchedulingPointType", "ContinueWith"),
        Instruction.Create(OpCodes.Ceq),
        Instruction.Create(OpCodes.Call, module.Hook(Scheduler, "BeginStep", module.Types.Boolean, module.Types.Boolean)),
        Instruction.Create(OpCodes.Brtrue, body.Instructions[0]), Instruction.Create(OpCodes.Ldc_I4_0), Instruction.Create(OpCodes.Ret));

    private Instruction Constant(string type, string member) =>
        Instruction.Create(OpCodes.Ldc_I4, (int)module.TypeOf($"Runtime.{type}").Fields.Single(field => field.Name == member).Constant);
}
