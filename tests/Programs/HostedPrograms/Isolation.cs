using System.Globalization;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.Loader;

namespace SimGraph.HostedPrograms;

/// <summary>Prints the state of a process, changes all of it, and prints it again after another machine has done the same.</summary>
internal static class Isolation
{
    public static int Run(string name)
    {
        Console.WriteLine($"{name} starts with {Describe()}");
        Console.WriteLine($"{name} is given {DescribeSettings()}");
        Console.WriteLine($"hash {"key".GetHashCode(StringComparison.Ordinal)}");

        Environment.SetEnvironmentVariable("CHANGED", name);
        AppContext.SetData("Changed", name);
        AppContext.SetSwitch(name, isEnabled: true);
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.CurrencySymbol = name;
        CultureInfo.DefaultThreadCurrentCulture = culture;
        AssemblyBuilder.DefineDynamicAssembly(new AssemblyName(name), AssemblyBuilderAccess.Run);
        _ = new AssemblyLoadContext(name);
        _ = Assembly.Load("System.Web.HttpUtility");
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => Receive(name, thrown.Exception.Message);
        AppDomain.CurrentDomain.AssemblyResolve += (_, missing) => Receive(name, $"resolve {missing.Name.Split(',')[0]}");
        AssemblyLoadContext.Default.Resolving += (_, missing) => Receive(name, $"resolving {missing.Name}");
        AssemblyLoadContext.Default.Unloading += _ => Console.WriteLine($"{name} unloads");

        Thread.Sleep(1_500);
        Console.WriteLine($"{name} ends with {Describe()}");
        try
        {
            _ = Type.GetType($"Missing, event-{name}");
            throw new FormatException($"event-{name}");
        }
        catch (FormatException)
        {
            return 0;
        }
    }

    /// <summary>The console also subscribes to the event, once it is used.</summary>
    public static int Throw()
    {
        Console.WriteLine("throwing");
        AppDomain.CurrentDomain.UnhandledException +=
            static (_, unhandled) => Console.WriteLine($"received {((Exception)unhandled.ExceptionObject).Message}");
        throw new FormatException("on purpose");
    }

    private static Assembly? Receive(string name, string text)
    {
        if (text.Split(' ') is [_] or [_, _] && text.Contains("event-", StringComparison.Ordinal))
        {
            Console.WriteLine($"{name} receives {text}");
        }

        return null;
    }

    private static string Describe()
    {
        Assembly[] all = AppDomain.CurrentDomain.GetAssemblies();
        IEnumerable<string?> assemblies =
            from assembly in all
            let name = assembly.GetName().Name!
            where assembly.IsDynamic || name is "SimGraph.HostedPrograms" or "SimGraph.Hosting" or "System.Web.HttpUtility"
            select name;
        IEnumerable<string> switches = ((string[])["first", "second", "other"]).Where(static name => AppContext.TryGetSwitch(name, out _));
        return $"variable={Environment.GetEnvironmentVariable("CHANGED")} data={AppContext.GetData("Changed")} "
            + $"switches={string.Join(',', switches)} currency={CultureInfo.CurrentCulture.NumberFormat.CurrencySymbol} "
            + $"assemblies={string.Join(',', assemblies)} "
            + $"contexts={string.Join(',', AssemblyLoadContext.All.Select(static context => context.Name))}";
    }

    private static string DescribeSettings()
    {
        IEnumerable<string> files = ((string[])["appsettings.json", "wwwroot/index.html", "start.txt"])
            .Select(static path => File.Exists(path) ? File.ReadAllText(path) : "-");
        return $"{Environment.GetEnvironmentVariables()["GIVEN"]} {AppContext.GetData("Given")} {TimeZoneInfo.Local.Id} "
            + $"{string.Join(' ', files)} {Path.GetDirectoryName(typeof(Isolation).Assembly.Location)}";
    }
}
