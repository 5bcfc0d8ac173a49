using System.Diagnostics;
using System.Reflection.PortableExecutable;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Collections.Generic;
using SimGraph.Hosting.Patching;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A private runtime is a patched copy that runs programs normally until a simulator sets the fields of its hook.</summary>
public sealed class PatchingRuntimeTests(PatchingFixture fixture)
{
    [Fact]
    public void An_existing_runtime_is_reused_silently()
    {
        string created = fixture.Runtime.Dotnet;
        Assert.Equal(created, PrivateRuntime.Ensure(Assert.Fail, TestContext.Current.CancellationToken, PatchingFixture.Cache).Dotnet);
    }

    [Fact]
    public void A_caller_that_would_not_wait_for_precompiled_code_gets_it_if_it_exists()
    {
        string created = fixture.Runtime.Dotnet;
        var found = PrivateRuntime.Ensure(Assert.Fail, TestContext.Current.CancellationToken, PatchingFixture.Cache, precompile: false);
        Assert.Equal(created, found.Dotnet);
    }

    [Fact]
    public void The_hook_has_a_field_for_each_handler()
    {
        using ModuleDefinition core = ReadModule("System.Private.CoreLib");
        IEnumerable<string> handlers = SystemCallHandlersAttribute.OfSimulator.Methods.Select(method => $"IntPtr {method.Name}");
        string[] fields = [.. core.GetType("System.SimulatorHook").Fields.Select(field => $"{field.FieldType.Name} {field.Name}")];
        string[] pointers = ["Threading", "Refuse", "ResolveNative", "Process", "MapPath", .. CoreStateStubs.Pointers];
        string[] expected = ["Boolean IsActive", "Int32[] Processor", .. pointers.Select(static name => $"IntPtr {name}"), .. handlers];
        Assert.Equal(expected.Order(StringComparer.Ordinal), fields.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("System.Private.CoreLib", "GetTimestamp", "GetTimestamp")]
    [InlineData("System.Net.Primitives", "InterfaceNameToIndex", "Refuse")]
    public void A_stub_checks_the_hook_before_making_the_real_call(string assembly, string call, string field)
    {
        using ModuleDefinition module = ReadModule(assembly);
        Collection<MethodDefinition> calls = module.GetType("Interop/Sys").Methods;
        MethodDefinition real = calls.Single(method => method.PInvokeInfo?.EntryPoint == $"SystemNative_{call}");
        MethodDefinition stub = calls.Single(method => method.Name + SystemCallStubs.RealSuffix == real.Name);
        Assert.Equal(field, Assert.IsAssignableFrom<FieldReference>(stub.Body.Instructions[0].Operand).Name);
        Assert.Contains(stub.Body.Instructions, instruction => instruction.OpCode == OpCodes.Call && instruction.Operand == real);
    }

    [Fact]
    public async Task A_program_runs_as_on_the_installed_runtime()
    {
        using var folder = new TemporaryFolder();
        ProcessStartInfo installed = TestProcess.Dotnet(BuiltPrograms.Hosted, "files", Path.Join(folder.Path, "installed"));
        ProcessStartInfo patched = TestProcess.Dotnet(BuiltPrograms.Hosted, "files", Path.Join(folder.Path, "patched"));
        patched.FileName = fixture.Runtime.Dotnet;
        (int ExitCode, string Out, string Error) expected = await TestProcess.RunAsync(installed);
        Assert.Equal(0, expected.ExitCode);
        Assert.Contains("log: first second", expected.Out, StringComparison.Ordinal);
        (int ExitCode, string Out, string Error) actual = await TestProcess.RunAsync(patched);
        Assert.Equal((0, expected.Error), (actual.ExitCode, actual.Error));
        Assert.Equivalent(expected.Out.Split('\n'), actual.Out.Split('\n'), strict: true);
        Assert.Equal(FilesIn("installed"), FilesIn("patched"));

        IEnumerable<string> FilesIn(string name) => Directory.GetFiles(Path.Join(folder.Path, name), "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Select(static file => $"{Path.GetFileName(file)}: {File.ReadAllText(file)}");
    }

    [Fact]
    public async Task A_simulator_can_handle_and_refuse_calls()
    {
        ProcessStartInfo start = TestProcess.Dotnet("simgraph-storage-writer.dll");
        start.FileName = fixture.Runtime.Dotnet;
        start.Environment["DOTNET_STARTUP_HOOKS"] = typeof(SimulatorInside).Assembly.Location;
        (_, string output, _) = await TestProcess.RunAsync(start);
        Assert.Equal(SimulatorInside.Expected, output.Split('\n')[..SimulatorInside.Expected.Length]);
    }

    [Fact]
    public async Task A_process_whose_links_cannot_be_created_uses_the_runtime_itself()
    {
        // Root can write to a read-only folder, so a file takes the place of the folder.
        string runtime = Path.GetDirectoryName(fixture.Runtime.Dotnet)!;
        string links = Directory.CreateDirectory(Path.Join(runtime, "links")).FullName;
        await using FileStream obstacle = File.Create(Path.Join(links, $"{LinksInside.Number}"), 1, FileOptions.DeleteOnClose);

        string[] arguments = ["exec", "--runtimeconfig", Path.ChangeExtension(BuiltPrograms.Hosted, ".runtimeconfig.json")];
        var start = new ProcessStartInfo(fixture.Runtime.Dotnet, [.. arguments, typeof(PrivateRuntime).Assembly.Location]);
        start.Environment["DOTNET_STARTUP_HOOKS"] = typeof(LinksInside).Assembly.Location;
        start.Environment[LinksInside.Variable] = BuiltPrograms.Hosted;
        (int exitCode, string output, string error) = await TestProcess.RunAsync(start);
        Assert.True(exitCode == 0, error);
        Assert.Equal(Path.GetFileName(runtime), Path.GetFileName(output));
    }

    [Fact]
    public void A_patched_assembly_is_precompiled()
    {
        InstalledPrograms.RequireThat(fixture.Runtime.Compiler is not null, ReadyToRunCompiler.Package);
        using var file = new PEReader(File.OpenRead(Path.Join(fixture.Framework, "System.Net.Ping.dll")));
        Assert.True(file.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0);
        using ModuleDefinition module = ReadModule("System.Net.Ping");
        Assert.Contains(
            module.GetType("Interop/Sys").Methods,
            static method => method.Name.EndsWith(SystemCallStubs.RealSuffix, StringComparison.Ordinal));
    }

    private ModuleDefinition ReadModule(string assembly) => ModuleDefinition.ReadModule(Path.Join(fixture.Framework, assembly + ".dll"));
}
