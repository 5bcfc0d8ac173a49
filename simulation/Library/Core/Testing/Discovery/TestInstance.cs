using System.Reflection;
using System.Reflection.Emit;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>The object on which one case of a test runs, with the setup and the cleanup that its framework gives each case.</summary>
internal sealed class TestInstance : IDisposable
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static
        | BindingFlags.FlattenHierarchy;

    private readonly FoundTest _test;
    private readonly object? _target;

    /// <exception cref="NotSupportedException">The class needs something that only its test framework can provide.</exception>
    public TestInstance(FoundTest test)
    {
        _test = test;
        if (test.Method.ContainsGenericParameters)
        {
            throw new NotSupportedException("it is generic");
        }

        if (Array.Find(test.Class.GetMethods(Members), IsSharedSetup) is { } shared)
        {
            throw new NotSupportedException($"its class has the shared setup {shared.Name}");
        }

        if (!test.Method.IsStatic)
        {
            ConstructorInfo constructor = test.Class.GetConstructors().MinBy(static one => one.GetParameters().Length)
                ?? throw new NotSupportedException("its class has no public constructor");
            _target = constructor.Invoke([.. constructor.GetParameters().Select(ArgumentOf)]);
        }
    }

    /// <summary>Whether a test has only plain arguments, and its class needs nothing from the test framework.</summary>
    public static bool IsSelfContained(FoundTest test) => !test.Class.GetMethods(Members).Any(IsSharedSetup)
        && test.Class.GetConstructors().SelectMany(static one => one.GetParameters())
            .All(static parameter => parameter.ParameterType.Name == "ITestOutputHelper")
        && test.Method.GetParameters().All(static parameter => parameter.ParameterType.IsAssignableTo(typeof(IConvertible)));

    /// <summary>Runs the setup and the test to their end.</summary>
    public void Run(object?[] arguments)
    {
        Call(LifetimeMethod("IAsyncLifetime", "InitializeAsync"));
        Array.ForEach([.. Marked("SetUp", "TestInitialize", "Before").Reverse()], Call);
        Wait(_test.Method.Invoke(_target, arguments));
    }

    public void Dispose()
    {
        Array.ForEach([.. Marked("TearDown", "TestCleanup", "After")], Call);
        Call(LifetimeMethod("IAsyncLifetime", "DisposeAsync") ?? LifetimeMethod(nameof(IAsyncDisposable), "DisposeAsync"));
        (_target as IDisposable)?.Dispose();
    }

    private static bool IsSharedSetup(MethodInfo method) => method.CustomAttributes.Any(
        attribute => attribute.Is("OneTimeSetUp", "ClassInitialize") || (method.IsStatic && attribute.Is("Before")));

    private static object? ArgumentOf(ParameterInfo parameter) => parameter switch
    {
        { ParameterType: { IsInterface: true, Name: "ITestOutputHelper" } type } => DiscardingOutput(type),
        { HasDefaultValue: true } => parameter.DefaultValue,
        _ => throw new NotSupportedException($"its class needs the fixture {parameter.ParameterType.Name}"),
    };

    /// <summary>Implements the output of xunit. A DispatchProxy cannot serve two copies of xunit in one process.</summary>
    private static object DiscardingOutput(Type contract)
    {
        TypeBuilder type = AssemblyBuilder.DefineDynamicAssembly(new("TestOutput"), AssemblyBuilderAccess.Run)
            .DefineDynamicModule("TestOutput").DefineType("TestOutput", TypeAttributes.Public, typeof(object), [contract]);
        foreach (MethodInfo method in contract.GetMethods())
        {
            Type[] parameters = [.. method.GetParameters().Select(static parameter => parameter.ParameterType)];
            const MethodAttributes Implementing = MethodAttributes.Public | MethodAttributes.Virtual;
            ILGenerator code = type.DefineMethod(method.Name, Implementing, method.ReturnType, parameters).GetILGenerator();
            if (method.ReturnType != typeof(void))
            {
                code.Emit(OpCodes.Ldnull);
            }

            code.Emit(OpCodes.Ret);
        }

        return Activator.CreateInstance(type.CreateType())!;
    }

#pragma warning disable VSTHRD002 // The caller has no synchronization context, and nothing else to do.
    private static void Wait(object? result) => (result is ValueTask value ? value.AsTask() : result as Task)?.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

    private MethodInfo? LifetimeMethod(string contract, string name) => _target?.GetType().GetInterface(contract)?.GetMethod(name);

    /// <summary>The methods of a derived class come first.</summary>
    private IEnumerable<MethodInfo> Marked(params string[] names) => _test.Class.GetMethods(Members)
        .Where(method => !method.IsStatic && _target is not null && method.CustomAttributes.Any(attribute => attribute.Is(names)));

    private void Call(MethodInfo? method) => Wait(method?.Invoke(_target, new object?[method.GetParameters().Length]));
}
