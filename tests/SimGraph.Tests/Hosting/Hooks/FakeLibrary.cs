using System.Reflection;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Rules.Hooks;
using FieldAttributes = Mono.Cecil.FieldAttributes;
using MethodAttributes = Mono.Cecil.MethodAttributes;
using TypeAttributes = Mono.Cecil.TypeAttributes;

namespace SimGraph.Tests.Hosting.Hooks;

/// <summary>An assembly that has exactly the members that some hooks need, until a test changes one.</summary>
internal sealed class FakeLibrary : IDisposable
{
    private readonly AssemblyDefinition _assembly;
    private readonly MethodDefinition _texts;

    public FakeLibrary(string name, string version, IEnumerable<LibraryHook> hooks)
    {
        // Only the file has the name, because Cecil expects the primitive types in an assembly that is named like the core library.
        _assembly = AssemblyDefinition.CreateAssembly(new AssemblyNameDefinition("Fake", new Version(1, 0)), $"{name}.dll", ModuleKind.Dll);
        ConstructorInfo constructor = typeof(AssemblyInformationalVersionAttribute).GetConstructor([typeof(string)])!;
        _assembly.CustomAttributes.Add(
            new CustomAttribute(Module.ImportReference(constructor)) { ConstructorArguments = { new(Module.TypeSystem.String, version) } });
        _texts = AddMethod(TypeOf("Fake.Texts"), "Texts", parameters: 0);
        foreach (LibraryHook hook in hooks)
        {
            Add(hook);
        }
    }

    public ModuleDefinition Module => _assembly.MainModule;

    /// <summary>Gives what a hook needs a longer name, or another type if it is a field without a name.</summary>
    public void Rename(LibraryHook hook)
    {
        const string Suffix = "Renamed";
        if (hook.Kind == HookKind.Text)
        {
            Instruction[] loads = [.. _texts.Body.Instructions.Where(one => hook.Name.Equals(one.Operand))];
            Array.ForEach(loads, load => load.Operand = char.IsLetter(hook.Name[^1]) ? hook.Name + Suffix : Suffix + hook.Name);
            return;
        }

        TypeDefinition type = TypeOf(hook.Type);
        if (hook.Kind == HookKind.Type)
        {
            type.Name += Suffix;
        }
        else if (hook.Names is [])
        {
            type.Fields.Single(field => field.Name == hook.FieldType).FieldType = Module.TypeSystem.Object;
        }
        else
        {
            IEnumerable<IMemberDefinition> members = type.Methods.Concat<IMemberDefinition>(type.Fields);
            members.Where(member => member.Name == hook.Name).ToList().ForEach(member => member.Name += Suffix);
        }
    }

    /// <summary>Creates the type if it does not exist yet.</summary>
    public TypeDefinition TypeOf(string name)
    {
        if (Module.GetType(name) is { } known)
        {
            return known;
        }

        if (name.LastIndexOf('/') is >= 0 and int slash)
        {
            var nested = new TypeDefinition(string.Empty, name[(slash + 1)..], TypeAttributes.NestedPrivate, Module.TypeSystem.Object);
            TypeOf(name[..slash]).NestedTypes.Add(nested);
            return nested;
        }

        int dot = name.LastIndexOf('.');
        Module.Types.Add(new TypeDefinition(name[..dot], name[(dot + 1)..], TypeAttributes.Public, Module.TypeSystem.Object));
        return Module.Types[^1];
    }

    public string Write(string folder)
    {
        string path = Path.Join(folder, Module.Name);
        _assembly.Write(path);
        return path;
    }

    public void Dispose() => _assembly.Dispose();

    private void Add(LibraryHook hook)
    {
        if (hook.Kind == HookKind.Text)
        {
            _texts.Body.Instructions.Insert(0, Instruction.Create(OpCodes.Ldstr, hook.Name));
            return;
        }

        TypeDefinition type = TypeOf(hook.Type);
        type.BaseType = hook.BaseType is null ? type.BaseType : ReferenceTo(hook.BaseType);
        if (hook.Kind == HookKind.Value)
        {
            string name = hook.Names is [] ? hook.FieldType! : hook.Name;
            type.Fields.Add(new FieldDefinition(name, FieldAttributes.Private, ReferenceTo(hook.FieldType ?? nameof(Object))));
        }
        else if (hook.Kind != HookKind.Type)
        {
            MethodDefinition method = AddMethod(type, hook.Name, hook.Parameters.Min);
            (method.IsStatic, method.HasThis) = (hook.IsStatic, !hook.IsStatic);
        }
    }

    private MethodDefinition AddMethod(TypeDefinition type, string name, int parameters)
    {
        var method = new MethodDefinition(name, MethodAttributes.Public, Module.TypeSystem.Void);
        Enumerable.Range(0, parameters).ToList().ForEach(_ => method.Parameters.Add(new ParameterDefinition(Module.TypeSystem.Object)));
        method.Body.Instructions.Add(Instruction.Create(OpCodes.Ret));
        type.Methods.Add(method);
        return method;
    }

    private TypeReference ReferenceTo(string name)
    {
        if (name.Split('<', 2) is [var generic, var rest])
        {
            return new GenericInstanceType(ReferenceTo(generic)) { GenericArguments = { ReferenceTo(rest[..^1]) } };
        }

        return Type.GetType($"System.{name}") is { IsPrimitive: true } primitive ? Module.ImportReference(primitive)
            : new TypeReference("Fake", name, Module, Module.TypeSystem.CoreLibrary);
    }
}
