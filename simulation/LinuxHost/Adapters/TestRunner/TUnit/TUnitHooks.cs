using System.Collections.Concurrent;
using TUnit.Core;
using TUnit.Core.Hooks;

namespace SimGraph.TestRunner.TUnit;

/// <summary>Registers global hooks, as TUnit's generated code does. The platform's messages arrive later, on another thread.</summary>
internal sealed class TUnitHooks : GenericAbstractExecutor
{
    public static void AfterDiscovery(Action<IEnumerable<TestContext>> action) =>
        Register(static () => Sources.AfterTestDiscoveryHooks, index => new AfterTestDiscoveryHookMethod
        {
            MethodInfo = Describe(nameof(AfterDiscovery)),
            HookExecutor = new TUnitHooks(),
            Order = int.MaxValue,
            RegistrationIndex = index,
            FilePath = string.Empty,
            LineNumber = 0,
            Body = BodyOf<TestDiscoveryContext>(context => action(context.AllTests)),
        });

    public static void AroundTests(Action<TestContext> before, Action<TestContext> after)
    {
        Register(static () => Sources.BeforeEveryTestHooks, index => new BeforeTestHookMethod
        {
            MethodInfo = Describe(nameof(AroundTests)),
            HookExecutor = new TUnitHooks(),
            Order = int.MinValue,
            RegistrationIndex = index,
            FilePath = string.Empty,
            LineNumber = 0,
            Body = BodyOf(before),
        });
        Register(static () => Sources.AfterEveryTestHooks, index => new AfterTestHookMethod
        {
            MethodInfo = Describe(nameof(AroundTests)),
            HookExecutor = new TUnitHooks(),
            Order = int.MaxValue,
            RegistrationIndex = index,
            FilePath = string.Empty,
            LineNumber = 0,
            Body = BodyOf(after),
        });
    }

    protected override ValueTask ExecuteAsync(Func<ValueTask> action) => action();

    private static void Register<T>(Func<ConcurrentBag<LazyHookEntry<T>>> hooks, Func<int, T> create)
        where T : HookMethod
    {
        // Only rewritten code initializes the static fields of Sources, so TUnit must use one of them first.
        SourceRegistrar.RegisterGlobalInitializer(static () => Task.CompletedTask);
        SourceRegistrar.RegisterHook(hooks(), 0, create);
    }

    private static Func<T, CancellationToken, ValueTask> BodyOf<T>(Action<T> action) => (context, _) =>
    {
        action(context);
        return default;
    };

    private static MethodMetadata Describe(string method)
    {
        Type type = typeof(TUnitHooks);
        return new MethodMetadata
        {
            Name = method,
            Type = type,
            TypeInfo = new ConcreteType(type),
            ReturnTypeInfo = new ConcreteType(typeof(void)),
            GenericTypeCount = 0,
            Parameters = [],
            Class = new ClassMetadata
            {
                Name = type.Name,
                Namespace = type.Namespace,
                Type = type,
                TypeInfo = new ConcreteType(type),
                Assembly = new AssemblyMetadata { Name = type.Assembly.GetName().Name! },
                Parameters = [],
                Properties = [],
                Parent = null,
            },
        };
    }
}
