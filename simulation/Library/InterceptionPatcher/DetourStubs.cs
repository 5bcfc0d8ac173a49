// Each target begins with code like this, in which Table is a thread-static array of function pointers:
//
//     if (SimulationHook.Table != null && SimulationHook.Table[index](this, first, second, out result)) return result;

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.InterceptionPatcher.Rewriting;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher;

/// <summary>Makes methods of .NET call the detours of one assembly.</summary>
/// <param name="table">The name of the field that has their addresses.</param>
/// <param name="detours">The detours.</param>
internal sealed class DetourStubs(string table, Detour[] detours)
{
    public IEnumerable<string> Files => detours.Select(static detour => detour.File);

    /// <summary>Changes whenever the patched code would.</summary>
    public string Stamp => $"{table}\n{string.Join('\n', detours.AsEnumerable())}";

    /// <summary>Returns the targets that must exist, but do not.</summary>
    public List<string> Insert(Dictionary<string, ModuleDefinition> modules)
    {
        ModuleDefinition core = modules[Detour.CoreFile];
        FieldDefinition ofThread = AddTable(core);
        FieldDefinition? ofProcess = null;
        List<string> missing = [];
        foreach (Detour detour in detours)
        {
            MethodDefinition[] targets = [.. (modules[detour.File].GetType(detour.Type)?.Methods ?? []).Where(detour.Fits)];
            if (targets is [] && detour.IsRequiredBy(core))
            {
                missing.Add($"{detour.Type}.{detour.Name}");
            }

            FieldDefinition field = detour.IsAlways ? ofProcess ??= AddTableOfProcess(core) : ofThread;
            foreach (MethodDefinition target in targets)
            {
                CodeInsertion.InsertFirst(target, first => CodeOf(target, detour, target.Module.ImportReference(field), first));
            }
        }

        return missing;
    }

    private static List<Instruction> CodeOf(MethodDefinition target, Detour detour, FieldReference field, Instruction first)
    {
        TypeSystem types = target.Module.TypeSystem;
        bool boxesResult = detour.Result is { } wanted && Detour.IsBoxed(wanted);
        var result = new VariableDefinition(boxesResult ? types.Object : target.ReturnType);
        var site = new CallSite(detour.Replaces ? result.VariableType : detour.Decides ? types.Boolean : types.Void);
        List<Instruction> code = [Create(OpCodes.Ldsfld, field), Create(OpCodes.Brfalse, first)];
        foreach ((ParameterDefinition input, (ParameterDefinition given, TypeReference type)) in detour.Inputs.Zip(
            Detour.ParametersOf(target)))
        {
            bool needsAddress = input.ParameterType.IsByReference && !type.IsByReference;
            bool isObject = input.ParameterType.MetadataType == MetadataType.Object || Detour.IsBoxed(input.ParameterType);
            code.Add(Create(needsAddress ? OpCodes.Ldarga : OpCodes.Ldarg, given));
            code.AddRange(isObject && (type.IsValueType || type.IsGenericParameter) ? [Create(OpCodes.Box, type)] : []);
            site.Parameters.Add(new(isObject ? types.Object : needsAddress ? new ByReferenceType(type) : type));
        }

        if (detour.HasResult)
        {
            target.Body.Variables.Add(result);
            code.Add(Create(OpCodes.Ldloca, result));
            site.Parameters.Add(new(new ByReferenceType(result.VariableType)));
        }

        code.AddRange(
            Create(OpCodes.Ldsfld, field), Create(OpCodes.Ldc_I4, detour.Index), Create(OpCodes.Ldelem_I), Create(OpCodes.Calli, site));
        code.AddRange(detour.Decides ? [Create(OpCodes.Brfalse, first)] : []);
        code.AddRange(detour.HasResult ? [Create(OpCodes.Ldloc, result)] : []);
        code.AddRange(boxesResult ? [Create(OpCodes.Unbox_Any, target.ReturnType)] : []);
        code.AddRange(detour.Decides || detour.Replaces ? [Create(OpCodes.Ret)] : []);
        return code;
    }

    // static SimulationHookOfProcess() { if (Type.GetType(RunType) is { } run) RuntimeHelpers.RunClassConstructor(run.TypeHandle); }
    private FieldDefinition AddTableOfProcess(ModuleDefinition core)
    {
        string[] name = PatchedFiles.AlwaysType.Split('.');
        var owner = new TypeDefinition(name[0], name[1], TypeAttributes.Abstract | TypeAttributes.Sealed, core.TypeSystem.Object)
        {
            Fields = { new(table, FieldAttributes.Assembly | FieldAttributes.Static, new ArrayType(core.TypeSystem.IntPtr)) },
        };
        core.Types.Add(owner);
        MethodDefinition start = HookBridge.AddMethod(owner, ".cctor", core.TypeSystem.Void);
        start.IsSpecialName = start.IsRuntimeSpecialName = true;
        Instruction missing = Create(OpCodes.Pop);
        HookBridge.Append(
            start, Create(OpCodes.Ldstr, $"{PatchedFiles.RunType}, SimGraph.Interception"),
            Create(OpCodes.Call, core.Find("System.Type", "GetType", "String")), Create(OpCodes.Dup), Create(OpCodes.Brfalse_S, missing),
            Create(OpCodes.Callvirt, core.Find("System.Type", "get_TypeHandle")),
            Create(OpCodes.Call, core.Find("System.Runtime.CompilerServices.RuntimeHelpers", "RunClassConstructor", "RuntimeTypeHandle")));
        HookBridge.Append(start, missing);
        return owner.Fields[0];
    }

    private FieldDefinition AddTable(ModuleDefinition core)
    {
        const FieldAttributes Public = FieldAttributes.Public | FieldAttributes.Static;
        TypeDefinition hook = core.GetType(PatchedFiles.HookType);
        var field = new FieldDefinition(table, Public, new ArrayType(core.TypeSystem.IntPtr))
        {
            CustomAttributes = { new CustomAttribute(core.Find("System.ThreadStaticAttribute", ".ctor")) },
        };
        hook.Fields.Add(field);
        hook.Fields.Add(
            new(table + PatchedFiles.ClassesSuffix, Public | FieldAttributes.Literal | FieldAttributes.HasDefault, core.TypeSystem.String)
        {
            Constant = string.Join(' ', detours.Select(static detour => detour.Method.DeclaringType.FullName).Distinct()),
        });
        return field;
    }
}
