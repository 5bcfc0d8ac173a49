using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Soak.Nightly;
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

        Write("a/runtimes/unix/lib/net11.0/Dependency.dll", "one");
        build.RequireUnchanged();

        Write("a/runtimes/unix/lib/net11.0/Dependency.dll", "another");
        Assert.NotEqual(build.Id, new TestedBuild([program]).Id);
        Assert.Throws<BuildChangedException>(build.RequireUnchanged);
    }

    [Fact]
    public void A_build_has_the_programs_that_its_tests_reference_and_not_the_copies_that_runs_make()
    {
        string tests = Create("tests");
        Write("tests/simgraph-runtime/projects.txt", "../shop/Shop.csproj|../shop/Shop.dll");
        Write("shop/Shop.dll", "one");
        Write("shop/Shop.runtimeconfig.json", "{}");
        string before = new TestedBuild([tests]).Id;

        Write("tests/simgraph-runtime/programs/Shop-1/2/Shop.dll", "rewritten");
        Assert.Equal(before, new TestedBuild([tests]).Id);

        Write("shop/Shop.dll", "another");
        Assert.NotEqual(before, new TestedBuild([tests]).Id);
    }

    [Theory, Slow]
    [InlineData("/a/much/longer/clone/Shop.cs", "text", 1, true)]
    [InlineData("/clone/Other.cs", "text", 1, false)]
    [InlineData("/clone/Shop.cs", "next", 1, false)]
    [InlineData("/clone/Shop.cs", "text", 2, false)]
    public void An_own_assembly_counts_by_its_code_and_data_without_the_folder_of_its_sources(
        string source, string text, byte data, bool isSame) =>
        Assert.Equal(isSame, IdOfAssembly("a", "/clone/Shop.cs", "text", 1) == IdOfAssembly("b", source, text, data));

    [Theory, Slow]
    [InlineData("/a/longer/clone/Shop.cs", 7, true)]
    [InlineData(@"C:\clone\Shop.cs", 7, true)]
    [InlineData("/clone/Other.cs", 7, false)]
    [InlineData("/clone/Shop.cs", 8, false)]
    public void An_attribute_counts_without_the_folder_of_its_source(string source, int line, bool isSame) =>
        Assert.Equal(isSame, IdOfAttribute("a", "/clone/Shop.cs", 7) == IdOfAttribute("b", source, line));

    [Fact, Slow]
    public void A_folder_whose_length_needs_two_bytes_is_also_left_out() =>
        Assert.Equal(IdOfAttribute("a", "/clone/Shop.cs", 7), IdOfAttribute("b", $"/{new string('x', 300)}/Shop.cs", 7));

    [Fact, Slow]
    public void A_native_library_counts_also_if_its_name_ends_with_a_version()
    {
        string program = Create("a");
        Write("a/libz.so.1.3", "one");
        string before = new TestedBuild([program]).Id;

        Write("a/libz.so.1.3", "another");
        Assert.NotEqual(before, new TestedBuild([program]).Id);
    }

    [Fact, Slow, LinuxOnly("hosting is built on its runtime, paths and programs")]
    public void A_system_is_another_build_if_its_services_exchange_programs_of_one_name()
    {
        string old = Write("1/Shop.dll", "old"), next = Write("2/Shop.dll", "new"), copy = Write("3/Shop.dll", "new");

        Assert.Equal(IdOfSystem(old, next), IdOfSystem(old, copy));
        Assert.NotEqual(IdOfSystem(old, next), IdOfSystem(next, old));
    }

    private static string IdOfSystem(string server, string client)
    {
        var plan = new HostedPlan { Machines = [$"server={HostedCommandText.Quote(server)}", $"client={HostedCommandText.Quote(client)}"] };
        Dictionary<string, string> built = new[] { server, client }.Distinct().ToDictionary(Path.GetFullPath);
        return SessionPrograms.BuildOf(new HostedScenario(plan) { Programs = new ProgramFiles(static _ => { }, built) }, []).Id;
    }

    // As xunit's [Fact], whose parameters receive the file and the line of a test. The second attribute has a blob after the path.
    private string IdOfAttribute(string name, string source, int line)
    {
        using var module = ModuleDefinition.CreateModule("Shop.dll", ModuleKind.Dll);
        var fact = new TypeReference("Xunit", "FactAttribute", module, module.TypeSystem.CoreLibrary);
        var constructor = new MethodReference(".ctor", module.TypeSystem.Void, fact)
        {
            HasThis = true,
            Parameters = { new(module.TypeSystem.String), new(module.TypeSystem.Int32) },
        };
        foreach (int number in new[] { line, 100 })
        {
            module.CustomAttributes.Add(new CustomAttribute(constructor)
            {
                ConstructorArguments = { new(module.TypeSystem.String, source), new(module.TypeSystem.Int32, number) },
            });
        }

        return IdOf(module, name);
    }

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
        return IdOf(module, name);
    }

    private string IdOf(ModuleDefinition module, string name)
    {
        string assembly = Path.ChangeExtension(Write($"{name}/Shop.pdb", "symbols mark an own assembly"), ".dll");
        module.Write(assembly);
        return new TestedBuild([assembly]).Id;
    }

    private string Create(string name)
    {
        Write($"{name}/runtimes/unix/lib/net11.0/Dependency.dll", "one");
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
