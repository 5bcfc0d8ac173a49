using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace SimGraph.Simulation.Interception;

/// <summary>
/// MVC looks for controllers and pages in the assembly that has the application's name. By default that is the entry assembly, which in a
/// test is the test runner.
/// </summary>
internal static class ApplicationName
{
    private static readonly ConditionalWeakTable<Assembly, string[]> ServicesOfTests = [];

    /// <summary>Replaces the default name with that of the program with controllers that the tests use, or else of the tests.</summary>
    /// <exception cref="InvalidOperationException">The tests use several such programs.</exception>
    public static void Correct(IServiceCollection services, Assembly tests)
    {
        IEnumerable<IHostEnvironment> unnamed = services.Where(static service => !service.IsKeyedService)
            .Select(static service => service.ImplementationInstance).OfType<IHostEnvironment>()
            .Where(static environment => environment.ApplicationName == Assembly.GetEntryAssembly()?.GetName().Name);
        foreach (IHostEnvironment environment in unnamed)
        {
            environment.ApplicationName = ServicesOfTests.GetValue(tests, ServicesOf) switch
            {
                [] => tests.GetName().Name!,
                [var only] => only,
                var several => throw new InvalidOperationException(
                    $"{string.Join(" and ", several)} have controllers or pages. Say which one this host is, as in "
                    + $"WebApplication.CreateBuilder(new WebApplicationOptions {{ ApplicationName = \"{several[0]}\" }})"),
            };
        }
    }

    private static string[] ServicesOf(Assembly tests) =>
    [
        .. from name in tests.GetReferencedAssemblies()
           let used = TryLoad(AssemblyLoadContext.GetLoadContext(tests)!, name)
           where used?.EntryPoint is not null && Array.Exists(used.GetReferencedAssemblies(), IsOfMvc)
           select name.Name,
    ];

    // Minimal APIs use only the attributes of MVC's core.
    private static bool IsOfMvc(AssemblyName name) => name.Name == "Microsoft.AspNetCore.Mvc";

    private static Assembly? TryLoad(AssemblyLoadContext context, AssemblyName name)
    {
        try
        {
            return context.LoadFromAssemblyName(name);
        }
        catch (IOException)
        {
            // An assembly that cannot be loaded has no controllers that could run.
            return null;
        }
    }
}
