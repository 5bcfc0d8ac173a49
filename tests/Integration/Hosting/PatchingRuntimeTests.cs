using System.Diagnostics;
using System.Reflection;
using System.Reflection.PortableExecutable;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Collections.Generic;
using SimGraph.Hosting.Patching;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A private runtime is a copy that runs programs as before, until a simulator sets the fields of its hook.</summary>
[Collection(PrivateRuntimeCollection.Name)]
public sealed class PatchingRuntimeTests(PatchingFixture fixture)
{
    [Fact]
    public void Two_that_create_it_at_once_get_the_same_folder()
    {
        Assert.Equal(fixture.Runtimes[0].Dotnet, fixture.Runtimes[1].Dotnet);
        Assert.Equal([Path.GetDirectoryName(fixture.Runtime.Dotnet)!], Directory.GetFileSystemEntries(fixture.Cache));
    }

    [Fact]
    public void One_that_exists_is_used_without_a_word()
    {
        PrivateRuntime again = PrivateRuntime.Ensure(Assert.Fail, TestContext.Current.CancellationToken, fixture.Cache, precompile: false);
        Assert.Equal(fixture.Runtime.Dotnet, again.Dotnet);
    }

    [Fact]
    public void The_hook_has_a_field_for_each_handler()
    {
        using ModuleDefinition core = ReadModule("System.Private.CoreLib");
        IEnumerable<string> handlers = Type.GetType("SimGraph.Hosting.SystemCalls, SimGraph.Hosting", throwOnError: true)!
            .GetMethods(BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly).Select(method => $"IntPtr {method.Name}");
        string[] fields = [.. core.GetType("System.SimulatorHook").Fields.Select(field => $"{field.FieldType.Name} {field.Name}")];
        string[] others = ["Boolean IsActive", "Int32[] Processor", "IntPtr Threading", "IntPtr Refuse"];
        Assert.Equal(others.Concat(handlers.Order(StringComparer.Ordinal)), fields);
    }

    [Theory]
    [InlineData("System.Private.CoreLib", "GetTimestamp", "GetTimestamp")]
    [InlineData("System.IO.FileSystem.DriveInfo", "GetSpaceInfoForMountPoint", "Refuse")]
    public void A_call_asks_before_it_is_real(string assembly, string call, string field)
    {
        using ModuleDefinition module = ReadModule(assembly);
        Collection<MethodDefinition> calls = module.GetType("Interop/Sys").Methods;
        MethodDefinition real = calls.Single(method => method.PInvokeInfo?.EntryPoint == $"SystemNative_{call}");
        MethodDefinition asking = calls.Single(method => method.Name + SystemCallStubs.RealSuffix == real.Name);
        Assert.Equal(field, Assert.IsAssignableFrom<FieldReference>(asking.Body.Instructions[0].Operand).Name);
        Assert.Contains(asking.Body.Instructions, instruction => instruction.OpCode == OpCodes.Call && instruction.Operand == real);
    }

    [Fact]
    public async Task A_program_runs_as_on_the_installed_runtime()
        => Assert.StartsWith("usage: simgraph-storage-writer", await RunAsync(null), StringComparison.Ordinal);

    [Fact]
    public async Task A_simulator_answers_and_refuses_calls()
    {
        string said = await RunAsync(typeof(StartupHook).Assembly.Location);
        Assert.Equal(SimulatorInside.Expected, said.Split('\n')[..SimulatorInside.Expected.Length]);
    }

    [Fact]
    public void A_patched_assembly_is_precompiled()
    {
        ReadyToRunCompiler? compiler = ReadyToRunCompiler.Find(fixture.Runtime.Version);
        Assert.SkipWhen(compiler is null, $"the package {ReadyToRunCompiler.Package} is not in the package folder");
        string assembly = Path.Join(fixture.Framework, "System.Net.Ping.dll");
        Assert.False(IsPrecompiled(assembly));
        compiler.Compile([assembly], [], Assert.Fail, TestContext.Current.CancellationToken);
        Assert.True(IsPrecompiled(assembly));
    }

    private static bool IsPrecompiled(string assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly));
        return file.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0;
    }

    private ModuleDefinition ReadModule(string assembly) => ModuleDefinition.ReadModule(Path.Join(fixture.Framework, assembly + ".dll"));

    /// <summary>Returns what the program writes to both of its outputs.</summary>
    private async Task<string> RunAsync(string? startupHook)
    {
        ProcessStartInfo start = TestProcess.Dotnet("simgraph-storage-writer.dll");
        start.FileName = fixture.Runtime.Dotnet;
        start.Environment["DOTNET_STARTUP_HOOKS"] = startupHook;
        (_, string output, string errors) = await TestProcess.RunAsync(start);
        return output + errors;
    }
}
