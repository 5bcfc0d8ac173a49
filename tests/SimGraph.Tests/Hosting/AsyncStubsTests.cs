using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;
using MethodAttributes = Mono.Cecil.MethodAttributes;
using TypeAttributes = Mono.Cecil.TypeAttributes;

namespace SimGraph.Tests.Hosting;

/// <summary>
/// These tests set the flag of runtime-async on ordinary methods, and remove it before they load the code.
/// <c>.ci/checks/runtime-async</c> runs compiled programs.
/// </summary>
public sealed class AsyncStubsTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-async-").FullName;
    private readonly ModuleDefinition _module = ModuleDefinition.CreateModule("Workers.dll", ModuleKind.Dll);

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void A_stub_passes_its_object_and_arguments_to_the_moved_code(bool isStruct, bool isGeneric)
    {
        MethodDefinition method = AddMethod(isStruct, isGeneric, "StopAsync");
        TypeReference self = method.DeclaringType;
        if (isGeneric)
        {
            self = new GenericInstanceType(self) { GenericArguments = { self.GenericParameters[0] } };
        }

        // Returns string.Concat(this, argument).
        ILProcessor il = method.Body.GetILProcessor();
        il.Emit(OpCodes.Ldarg_0);
        if (isStruct)
        {
            il.Emit(OpCodes.Ldobj, self);
            il.Emit(OpCodes.Box, self);
        }

        il.Emit(OpCodes.Ldarg, method.Parameters[0]);
        il.Emit(OpCodes.Box, method.Parameters[0].ParameterType);
        il.Emit(OpCodes.Call, _module.ImportReference(typeof(string).GetMethod(nameof(string.Concat), [typeof(object), typeof(object)])));
        il.Emit(OpCodes.Ret);

        AsyncStubs.Insert([method]);

        Type type = Load().GetType("Worker")!;
        type = isGeneric ? type.MakeGenericType(typeof(long)) : type;
        MethodInfo stub = type.GetMethod("StopAsync")!;
        stub = isGeneric ? stub.MakeGenericMethod(typeof(int)) : stub;
        Assert.Equal($"{type}7", stub.Invoke(RuntimeHelpers.GetUninitializedObject(type), [7]));
    }

    [Fact]
    public void The_moved_code_is_named_like_the_state_machine_of_its_method()
    {
        MethodDefinition method = AddMethod(isStruct: false, isGeneric: false, "IPair<A,B>.StopAsync");
        method.Body.GetILProcessor().Emit(OpCodes.Ldnull);
        method.Body.GetILProcessor().Emit(OpCodes.Throw);

        AsyncStubs.Insert([method]);

        Assert.False(AsyncStubs.HasAsyncFlag(method));
        Assert.True(AsyncStubs.HasAsyncFlag(method.DeclaringType.NestedTypes.Single().Methods.Single()));
        Type type = Load().GetType("Worker")!;
        Exception thrown = Assert.Throws<TargetInvocationException>(
            () => type.GetMethod(method.Name)!.Invoke(RuntimeHelpers.GetUninitializedObject(type), [7])).InnerException!;
        Assert.Equal("MoveNext", thrown.TargetSite!.Name);
        Assert.Equal("Worker.IPair<A,B>-StopAsync", CallSites.NameOf(thrown.TargetSite));
        Assert.StartsWith("   at Worker.IPair<A,B>.StopAsync(Int32 value)", thrown.StackTrace, StringComparison.Ordinal);
    }

    [Fact]
    public void No_call_is_directly_followed_by_its_await_or_its_return()
    {
        MethodDefinition method = AddMethod(isStruct: false, isGeneric: false, "StopAsync");
        var helpers = new TypeReference("System.Runtime.CompilerServices", "AsyncHelpers", _module, _module.TypeSystem.CoreLibrary);
        ILProcessor il = method.Body.GetILProcessor();
        il.Emit(OpCodes.Call, _module.ImportReference(typeof(Task).GetProperty(nameof(Task.CompletedTask))!.GetMethod));
        il.Emit(OpCodes.Call, new MethodReference("Await", _module.TypeSystem.Void, helpers));

        AsyncStubs.Insert([method]);

        Assert.Equal([Code.Call, Code.Dup, Code.Pop, Code.Call], CodesOf(method.DeclaringType.NestedTypes[0].Methods[0]));
        Assert.Equal([Code.Ldarg_0, Code.Ldarg_1, Code.Call, Code.Dup, Code.Pop, Code.Ret], CodesOf(method));

        static IEnumerable<Code> CodesOf(MethodDefinition one) => one.Body.Instructions.Select(static next => next.OpCode.Code);
    }

    public void Dispose()
    {
        _module.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private MethodDefinition AddMethod(bool isStruct, bool isGeneric, string name)
    {
        TypeReference parent = _module.ImportReference(isStruct ? typeof(ValueType) : typeof(object));
        var type = new TypeDefinition("", "Worker", TypeAttributes.Public | TypeAttributes.Sealed, parent);
        var method = new MethodDefinition(name, MethodAttributes.Public, _module.TypeSystem.String)
        {
            ImplAttributes = CoreStateStubs.RuntimeAsync,
        };
        _module.Types.Add(type);
        type.Methods.Add(method);
        if (isGeneric)
        {
            type.GenericParameters.Add(new GenericParameter("TOfType", type));
            method.GenericParameters.Add(new GenericParameter("TOfMethod", method));
        }

        TypeReference argument = isGeneric ? method.GenericParameters[0] : _module.TypeSystem.Int32;
        method.Parameters.Add(new ParameterDefinition("value", default, argument));
        return method;
    }

    private Assembly Load()
    {
        foreach (MethodDefinition method in _module.GetTypes().SelectMany(static type => type.Methods))
        {
            method.ImplAttributes &= ~(CoreStateStubs.RuntimeAsync | CoreStateStubs.PosesAsStateMachine);
        }

        using var image = new MemoryStream();
        _module.Write(image);
        image.Position = 0;
        return new AssemblyLoadContext(name: null).LoadFromStream(image);
    }
}
