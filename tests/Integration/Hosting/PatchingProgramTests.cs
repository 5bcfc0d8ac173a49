using Mono.Cecil;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.InterceptionPatcher.Editing;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class PatchingProgramTests(PatchingFixture fixture) : IDisposable
{
    private const int DefaultLevel = 3;
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-program-").FullName;

    [Theory]
    [InlineData("Library.dll", true)]
    [InlineData("Elsewhere.dll", false)]
    public void A_default_value_can_be_of_a_type_of_another_assembly(string file, bool isKept)
    {
        using IAssemblyResolver resolver = FrameworkFolder.Resolve(_folder, fixture.Framework);
        var parameters = new ModuleParameters { Kind = ModuleKind.Dll, AssemblyResolver = resolver };
        using ModuleDefinition library = ModuleDefinition.CreateModule("Library", parameters);
        TypeDefinition level = AddEnumeration(library);
        library.Write(Path.Join(_folder, "Library.dll"));
        using ModuleDefinition program = ModuleDefinition.CreateModule("Program", parameters);
        AddNativeCall(program, program.ImportReference(level));
        program.Write(Path.Join(_folder, "Program.dll"));
        File.Move(Path.Join(_folder, "Library.dll"), Path.Join(_folder, file));

        PatchedAssembly patched = new ProgramPatcher(fixture.Framework).Patch(Path.Join(_folder, "Program.dll"), _folder)!;

        using ModuleDefinition read = ModuleDefinition.ReadModule(new MemoryStream(patched.Code));
        Assert.Equal(isKept, read.GetType("Calls").Methods.Any(static method => method.Parameters[0].Constant is DefaultLevel));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static TypeDefinition AddEnumeration(ModuleDefinition module)
    {
        const FieldAttributes Value = FieldAttributes.Public | FieldAttributes.SpecialName | FieldAttributes.RTSpecialName;
        var type = new TypeDefinition("", "Level", TypeAttributes.Public | TypeAttributes.Sealed, module.ImportReference(typeof(Enum)));
        type.Fields.Add(new FieldDefinition("value__", Value, module.TypeSystem.Int32));
        module.Types.Add(type);
        return type;
    }

    private static void AddNativeCall(ModuleDefinition module, TypeReference level)
    {
        const MethodAttributes Native = MethodAttributes.Public | MethodAttributes.Static | MethodAttributes.PInvokeImpl;
        var library = new ModuleReference("native");
        module.ModuleReferences.Add(library);
        var call = new MethodDefinition("Call", Native, module.TypeSystem.Void)
        {
            PInvokeInfo = new PInvokeInfo(PInvokeAttributes.CallConvCdecl, "call", library),
        };
        const ParameterAttributes Optional = ParameterAttributes.Optional | ParameterAttributes.HasDefault;
        call.Parameters.Add(new ParameterDefinition("level", Optional, level) { Constant = DefaultLevel });
        var type = new TypeDefinition("", "Calls", TypeAttributes.Public, module.TypeSystem.Object);
        type.Methods.Add(call);
        module.Types.Add(type);
    }
}
