using System.Text.Json;
using Mono.Cecil;
using SimGraph.Hosting.Patching;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Handlers that do not match the framework version are reported by name, and nothing is patched.</summary>
public sealed class PatchingRefusalTests : IDisposable
{
    private const string CoreFile = "System.Private.CoreLib.dll";
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-patching-").FullName;

    [Fact, Slow]
    public void Changed_signatures_and_missing_calls_are_reported()
    {
        string file = Path.Join(_folder, CoreFile);
        File.Copy(typeof(object).Assembly.Location, file);
        File.Copy(typeof(System.Diagnostics.Activity).Assembly.Location, Path.Join(_folder, ActivityStubs.File));
        File.Copy(typeof(JsonSerializer).Assembly.Location, Path.Join(_folder, JsonClock.File));
        byte[] before = File.ReadAllBytes(file);
        using HandlerList handlers = HandlerList.Read([typeof(UnfitHandlers)], _folder);

        string message = Assert.Throws<PrivateRuntimeException>(
            () => FrameworkPatcher.Patch(_folder, handlers, TestContext.Current.CancellationToken)).Message;

        Assert.Contains(
            $"SystemNative_GetTimestamp of {CoreFile} has (Int64), and its handler (Int32)", message, StringComparison.Ordinal);
        Assert.Contains("Native_BreakGlass", message, StringComparison.Ordinal);
        Assert.DoesNotContain("GetLowResolutionTimestamp", message, StringComparison.Ordinal);
        Assert.Equal(before, File.ReadAllBytes(file));
    }

    [Fact]
    public void A_renamed_private_field_is_reported()
    {
        using ModuleDefinition core = ModuleDefinition.ReadModule(typeof(object).Assembly.Location);
        Assert.Empty(PrivateMembers.MissingIn(core));
        core.GetType("System.Threading.TimerQueue").Fields.Single(static field => field.Name == "_longTimers").Name = "_lateTimers";
        Assert.Equal(["System.Threading.TimerQueue._longTimers"], PrivateMembers.MissingIn(core));
    }

    [Fact]
    public void A_struct_with_different_fields_is_a_mismatch()
    {
        using ModuleDefinition core = ModuleDefinition.ReadModule(typeof(object).Assembly.Location);
        MethodDefinition call = core.GetType("Interop/Sys").Methods.Single(
            method => method.IsPInvokeImpl && method.PInvokeInfo.EntryPoint == "SystemNative_ReadDir");
        TypeDefinition entry = ((PointerType)call.Parameters[1].ParameterType).ElementType.Resolve();

        Assert.Null(CallShape.Difference(call, Handler(call, entry.Fields)));
        Assert.Contains("SystemNative_ReadDir", CallShape.Difference(call, Handler(call, entry.Fields.Skip(1))), StringComparison.Ordinal);
    }

    [Fact]
    public void A_handler_that_cannot_fall_back_to_the_real_call_is_reported()
        => Assert.Contains(
            nameof(HandlersWithoutReal.GetTimestamp),
            Assert.Throws<PrivateRuntimeException>(() => HandlerList.Read([typeof(HandlersWithoutReal)], _folder)).Message,
            StringComparison.Ordinal);

    [Fact]
    public void A_cancelled_creation_leaves_nothing()
    {
        Assert.ThrowsAny<OperationCanceledException>(
            () => PrivateRuntime.Ensure(_ => { }, new CancellationToken(canceled: true), _folder, precompile: false));
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static MethodDefinition Handler(MethodDefinition call, IEnumerable<FieldDefinition> fields)
    {
        var structure = new TypeDefinition("", "Entry", TypeAttributes.SequentialLayout, call.Module.ImportReference(typeof(ValueType)));
        foreach (FieldDefinition field in fields)
        {
            structure.Fields.Add(new FieldDefinition(field.Name, field.Attributes, field.FieldType));
        }

        var handler = new MethodDefinition("ReadDir", MethodAttributes.Static, call.ReturnType);
        handler.Parameters.Add(call.Parameters[0]);
        handler.Parameters.Add(new ParameterDefinition(new PointerType(structure)));
        handler.Parameters.Add(new ParameterDefinition(new ByReferenceType(call.Module.TypeSystem.Boolean)));
        return handler;
    }

    internal static class UnfitHandlers
    {
        public static int GetTimestamp(ref bool real) => 0;

        public static long GetLowResolutionTimestamp(ref bool real) => 0;

        public static int BreakGlass(ref bool real) => 0;
    }

    internal static class HandlersWithoutReal
    {
        public static long GetTimestamp() => 0;
    }
}
