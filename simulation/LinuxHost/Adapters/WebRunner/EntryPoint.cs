using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

/// <summary>The only method that the simulator calls by its name.</summary>
internal static class EntryPoint
{
    public static ApplicationControl Create(ApplicationSetup setup)
    {
        // The factory finds the application by the assembly of its type argument.
        Type factory = typeof(ApplicationFactory<>).MakeGenericType(setup.Own[0].EntryPoint!.DeclaringType!);
        object? instance = Activator.CreateInstance(factory, setup);
        return (ApplicationControl)factory.GetProperty(nameof(ApplicationFactory<>.Control))!.GetValue(instance)!;
    }
}
