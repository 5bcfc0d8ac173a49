using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Soak.Nightly.State;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class TestedBuildTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_build_is_the_content_of_its_code_and_not_its_folder_or_its_other_files()
    {
        string program = Create("a"), copy = Create("b");
        Write("b/notes.txt", "other");
        var build = new TestedBuild([program]);
        Assert.Equal(build.Id, new TestedBuild([copy]).Id);
        Assert.NotEqual(build.Id, new TestedBuild([program], "BUG=1").Id);

        Write("a/runtimes/unix/lib/net10.0/Dependency.dll", "one");
        build.RequireUnchanged();

        Write("a/runtimes/unix/lib/net10.0/Dependency.dll", "another");
        Assert.NotEqual(build.Id, new TestedBuild([program]).Id);
        Assert.Throws<BuildChangedException>(build.RequireUnchanged);
    }

    [Theory]
    [InlineData("/a/much/longer/clone/Shop.cs", "text", 1, true)]
    [InlineData("/clone/Other.cs", "text", 1, false)]
    [InlineData("/clone/Shop.cs", "next", 1, false)]
    [InlineData("/clone/Shop.cs", "text", 2, false)]
    public void An_own_assembly_counts_by_its_code_and_data_without_the_folder_of_its_sources(
        string source, string text, byte data, bool isSame) =>
        Assert.Equal(isSame, IdOfAssembly("a", "/clone/Shop.cs", "text", 1) == IdOfAssembly("b", source, text, data));

    // All have one module version, as after a tool has rewritten them.
    private string IdOfAssembly(string name, string source, string text, byte data)
    {
        using var module = ModuleDefinition.CreateModule("Shop.dll", ModuleKind.Dll);
        module.Mvid = Guid.AllBitsSet;
        var method = new MethodDefinition("Run", MethodAttributes.Static, module.TypeSystem.Void);
        method.Body.GetILProcessor().Emit(OpCodes.Ldstr, source);
        method.Body.GetILProcessor().Emit(OpCodes.Ldstr, text);
        module.Types[0].Methods.Add(method);
        module.Types[0].Fields.Add(new FieldDefinition("Data", FieldAttributes.Static, module.TypeSystem.Int32)
        {
            InitialValue = [0, 0, 0, data],
        });
        string assembly = Path.ChangeExtension(Write($"{name}/Shop.pdb", "symbols mark an own assembly"), ".dll");
        module.Write(assembly);
        return new TestedBuild([assembly]).Id;
    }

    private string Create(string name)
    {
        Write($"{name}/runtimes/unix/lib/net10.0/Dependency.dll", "one");
        return Write($"{name}/Program.dll", "program");
    }

    private string Write(string file, string text)
    {
        string path = Path.Join(_folder.Path, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
