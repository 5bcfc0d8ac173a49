// A call of the simulator costs a hundred times as much as the access that follows it. So a switch point in a package calls one of these
// methods of the hook type, which the JIT compiler inlines:
//
//     static void AtPoint(int point)      { if (table == null || table[point] != Hot) Reach(point); }
//     static void AtFirstPoint(int point) { if (table == null || table[point] != Hot || --*(int*)table < 0) Reach(point); }
//
// The second is for the first point of a basic block. Its countdown returns control to the simulator, even from an endless loop.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Patching;

/// <summary>Creates the switch points of packages, which skip the simulator while the running thread's table marks them as hot.</summary>
internal sealed class PackageHook(ModuleDefinition module, HookType hook)
{
    /// <summary>The field with the address of the table, which has the countdown and then a byte for each point.</summary>
    public const string Table = "HotPoints";
    public const string SetTable = "SetHotPoints";
    public const int TableBytes = 1 << 18;

    /// <summary>The number of visits after which a point is hot.</summary>
    public const int Hot = 32;

    private const string AtPoint = "AtPoint";
    private const string AtFirstPoint = "AtFirstPoint";

    private readonly Dictionary<string, MethodReference> _methods = [];

    // Modules are rewritten independently. If two points share a number, they only become hot together.
    private ulong _points = StableHash.Of(module.Name);

    /// <summary>Adds the methods to the core library.</summary>
    public void Define()
    {
        ILProcessor il = AddMethod(SetTable, module.TypeSystem.IntPtr);
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Stsfld, hook[Table]);
        il.Emit(OpCodes.Ret);

        MethodDefinition reach = DefineReach();
        DefinePoint(AtPoint, reach);
        DefinePoint(AtFirstPoint, reach);
    }

    public Instruction[] NextPoint(bool isFirstOfBlock)
    {
        string name = isFirstOfBlock ? AtFirstPoint : AtPoint;
        if (!_methods.TryGetValue(name, out MethodReference? method))
        {
            method = new MethodReference(name, module.TypeSystem.Void, hook.Pointer(Table, module).DeclaringType);
            method.Parameters.Add(new ParameterDefinition(module.TypeSystem.Int32));
            _methods[name] = method;
        }

        int point = sizeof(int) + (int)(_points++ % (TableBytes - sizeof(int)));
        return [Instruction.Create(OpCodes.Ldc_I4, point), Instruction.Create(OpCodes.Call, method)];
    }

    private MethodDefinition DefineReach()
    {
        ILProcessor il = AddMethod("ReachPoint", module.TypeSystem.Int32);
        Instruction[] call = il.Notify(hook, ThreadCall.SwitchInPackage, il.Create(OpCodes.Ldnull));

        // The point takes the place of the timeout.
        call.Single(static one => one.OpCode == OpCodes.Ldc_I4_M1).OpCode = OpCodes.Ldarg_0;
        Array.ForEach(call, il.Append);
        il.Emit(OpCodes.Ret);
        il.Body.Method.NoInlining = true;
        return il.Body.Method;
    }

    private void DefinePoint(string name, MethodDefinition reach)
    {
        ILProcessor il = AddMethod(name, module.TypeSystem.Int32);
        il.Body.Method.AggressiveInlining = true;
        Instruction call = il.Create(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Ldsfld, hook[Table]);
        il.Emit(OpCodes.Brfalse_S, call);
        il.Emit(OpCodes.Ldsfld, hook[Table]);
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Add);
        il.Emit(OpCodes.Ldind_U1);
        il.Emit(OpCodes.Ldc_I4, Hot);
        il.Emit(OpCodes.Bne_Un_S, call);
        if (name == AtFirstPoint)
        {
            CountDown(il, call);
        }

        il.Emit(OpCodes.Ret);
        il.Append(call);
        il.Emit(OpCodes.Call, reach);
        il.Emit(OpCodes.Ret);
    }

    // Needs no local, because the JIT compiler stops inlining into a method that has many.
    private void CountDown(ILProcessor il, Instruction expired)
    {
        il.Emit(OpCodes.Ldsfld, hook[Table]);
        il.Emit(OpCodes.Ldsfld, hook[Table]);
        il.Emit(OpCodes.Ldind_I4);
        il.Emit(OpCodes.Ldc_I4_1);
        il.Emit(OpCodes.Sub);
        il.Emit(OpCodes.Stind_I4);
        il.Emit(OpCodes.Ldsfld, hook[Table]);
        il.Emit(OpCodes.Ldind_I4);
        il.Emit(OpCodes.Ldc_I4_0);
        il.Emit(OpCodes.Blt_S, expired);
    }

    private ILProcessor AddMethod(string name, TypeReference parameter)
    {
        var method = new MethodDefinition(name, MethodAttributes.Public | MethodAttributes.Static, module.TypeSystem.Void);
        method.Parameters.Add(new ParameterDefinition(parameter));
        hook[Table].DeclaringType.Methods.Add(method);
        return method.Body.GetILProcessor();
    }
}
