using System.Reflection;
using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Hosting.Driver.Systems.Aspire.Inspection;

/// <summary>Supplies the addresses and passwords that Aspire's orchestrator would, and lets Aspire evaluate its expressions.</summary>
/// <param name="application">The built <c>DistributedApplication</c>.</param>
internal sealed class ModelValues(AspireObject application)
{
    private const int FirstPort = 8080;
    private const string ConfigurationType =
        "Microsoft.Extensions.Configuration.IConfiguration, Microsoft.Extensions.Configuration.Abstractions";

    private static readonly TimeSpan ValueTimeout = TimeSpan.FromSeconds(15);

    private static readonly (string Kind, string Letters)[] Alphabets =
        [("Lower", "abcdefghjkmnpqrstuvwxyz"), ("Upper", "ABCDEFGHJKMNPQRSTUVWXYZ"), ("Numeric", "0123456789"), ("Special", "-_.~")];

    private readonly Assembly _aspire = application.Classes.Single(static type => type.Name == "DistributedApplication").Assembly;
    private readonly IServiceProvider _services = (IServiceProvider)application["Services"].Value!;

    public AspireObject[] Resources => new AspireObject(_services.GetService(TypeOf("DistributedApplicationModel")))["Resources"].Items;

    private object? Execution => _services.GetService(TypeOf("DistributedApplicationExecutionContext"));

    /// <summary>Returns a password that depends only on the name and on the rules of a <c>GenerateParameterDefault</c>.</summary>
    public static string PasswordOf(string name, AspireObject rules)
    {
        string[] allowed = [.. Alphabets.Where(one => rules[one.Kind].Value is true).Select(static one => one.Letters)];
        string[] required = [.. Alphabets.SelectMany(one => Enumerable.Repeat(one.Letters, rules[$"Min{one.Kind}"].Number ?? 0))];
        return string.Concat(Enumerable.Range(0, Math.Max(required.Length, rules["MinLength"].Number ?? 0)).Select(index =>
        {
            string letters = index < required.Length ? required[index] : allowed[index % allowed.Length];
            return letters[SHA256.HashData(Encoding.UTF8.GetBytes($"{name} {index}"))[0] % letters.Length];
        }));
    }

    /// <summary>Gives each endpoint of a resource its address in the simulated network.</summary>
    public AppResource.Endpoint[] Allocate(AspireObject resource)
    {
        AspireObject[] endpoints = [.. resource.All("EndpointAnnotation").OrderBy(static one => one["UriScheme"].Text == "https")];
        HashSet<int?> taken = [.. endpoints.Select(static one => one["TargetPort"].Number)];
        return Array.ConvertAll(endpoints, endpoint =>
        {
            int port = endpoint["TargetPort"].Number ?? Enumerable.Range(FirstPort, endpoints.Length).First(free => taken.Add(free));
            var result = new AppResource.Endpoint(endpoint["Name"].Text!, endpoint["UriScheme"].Text!, port, endpoint["Port"].Number);

            // The development certificate belongs to one user, and is valid only for localhost.
            if (result.Scheme == "https" && resource.All("IProjectMetadata") is not [])
            {
                endpoint.Set("UriScheme", "http").Set("TlsEnabled", false);
            }

            Allocate(endpoint.Set("TargetPort", port), resource["Name"].Text!, port);
            return result;
        });
    }

    /// <summary>Gives each endpoint of a resource a port of <c>localhost</c>, for a test in whose process the AppHost runs.</summary>
    public AppResource.Endpoint[] Publish(AspireObject resource, Func<int> takePort) =>
        Array.ConvertAll(resource.All("EndpointAnnotation"), endpoint =>
        {
            // In tests, Aspire keeps a fixed port only if it has no proxy.
            int published = endpoint["IsProxied"].Value is false && endpoint["Port"].Number is { } own ? own : takePort();
            int target = endpoint["TargetPort"].Number ?? published;
            Allocate(endpoint.Set("TargetPort", target), "localhost", published);
            return new AppResource.Endpoint(endpoint["Name"].Text!, endpoint["UriScheme"].Text!, target, published);
        });

    public AppResource.Variable[] VariablesOf(AspireObject resource)
    {
        Dictionary<string, object> variables = [];
        RunCallbacks(resource, "Environment", ("environmentVariables", variables));

        // These lead to the dashboard, which does not run.
        bool IsForDashboard(string name) => name is "DOTNET_SYSTEM_CONSOLE_ALLOW_ANSI_COLOR_REDIRECTION"
            || (name.StartsWith("OTEL_", StringComparison.Ordinal) && resource.All("OtlpExporterAnnotation") is not []);
        return [.. variables.Where(one => !IsForDashboard(one.Key)).Select(one => VariableOf(one.Key, new AspireObject(one.Value)))];
    }

    public AppResource.Variable VariableOf(string name, AspireObject expression)
    {
        try
        {
            return new(name, TextOf(expression));
        }
        catch (Exception failure)
        {
            return new(name, Value: null, failure.GetBaseException().Message);
        }
    }

    public string[] ArgumentsOf(AspireObject resource)
    {
        List<object> arguments = [];
        RunCallbacks(resource, "CommandLineArgs", ("args", arguments));
        string[] words = [.. arguments.Select(one => TextOf(new AspireObject(one))).OfType<string>()];
        return resource["ShellExecution"].Value is true ? ["-c", string.Join(' ', words)] : words;
    }

    public string? ProfileArgumentsOf(AspireObject project)
    {
        MethodInfo? find = FindType("LaunchProfileExtensions")?.GetRuntimeMethods().FirstOrDefault(one =>
            one.Name == "GetEffectiveLaunchProfile" && one.GetParameters() is [var first, _]
            && first.ParameterType.IsInstanceOfType(project.Value));
        return new AspireObject(find?.Invoke(null, [project.Value, false]))["LaunchProfile"]["CommandLineArgs"].Text;
    }

    /// <summary>Returns the files and folders of a <c>ContainerFileSystemCallbackAnnotation</c>.</summary>
    public AspireObject[] FilesOf(AspireObject resource, AspireObject annotation)
    {
        AspireObject context = AspireObject.Create(TypeOf("ContainerFileSystemCallbackContext"))
            .Set("Model", resource.Value).Set("ServiceProvider", _services).Set("Services", _services);
        return ResultOf(annotation["Callback"].Call("Invoke", context.Value, CancellationToken.None)).Items;
    }

    /// <summary>Configures the generated parameters that an object refers to, unless they are configured already.</summary>
    public void SetPasswords(AspireObject root)
    {
        HashSet<object?> seen = new(ReferenceEqualityComparer.Instance);
        Stack<AspireObject> pending = new([root]);
        while (pending.TryPop(out AspireObject next))
        {
            if (!seen.Add(next.Value))
            {
                continue;
            }

            if (next.Is("ParameterResource") && RulesOf(next["Default"]) is { Value: not null } rules)
            {
                var configuration = new AspireObject(_services.GetService(Type.GetType(ConfigurationType)!));
                string key = $"Parameters:{next["Name"].Text}";
                string? given = configuration.Call("get_Item", key).Text ?? configuration.Call("get_Item", key.Replace('-', '_')).Text;
                configuration.Call("set_Item", key, given ?? PasswordOf(key, rules));
            }

            Array.ForEach([.. next["References"].Items, next["ConnectionStringExpression"]], pending.Push);
        }
    }

    // A default that persists its value wraps the one that generates it.
    private static AspireObject RulesOf(AspireObject source) => source.Value is null || source.Is("GenerateParameterDefault") ? source
        : source.Value.GetType().GetRuntimeFields().Select(field => new AspireObject(field.GetValue(source.Value)))
            .FirstOrDefault(static inner => inner.Is("GenerateParameterDefault"));

    private static AspireObject ResultOf(AspireObject task) => ((IAsyncResult)task.Value!).AsyncWaitHandle.WaitOne(ValueTimeout)
        ? task.Call(nameof(Task.GetAwaiter)).Call("GetResult")
        : throw new TimeoutException("it waits for something that exists only while Aspire runs");

    private string? TextOf(AspireObject expression)
    {
        expression = expression.Is("IResourceBuilder`1") ? expression["Resource"] : expression;
        if (!expression.Is("IValueProvider"))
        {
            return expression.Text;
        }

        SetPasswords(expression);
        return ResultOf(expression.Call("GetValueAsync", CancellationToken.None).Call(nameof(ValueTask.AsTask))).Text;
    }

    private void RunCallbacks(AspireObject resource, string kind, (string, object?) results)
    {
        AspireObject context = AspireObject.Create(
            TypeOf($"{kind}CallbackContext"), results, ("resource", resource.Value), ("executionContext", Execution));
        context.Set("ExecutionContext", Execution);
        foreach (AspireObject callback in resource.All($"{kind}CallbackAnnotation").Select(static one => one["Callback"]))
        {
            // In Aspire 9, the callback for telemetry starts the orchestrator to ask for its version.
            if (((Delegate)callback.Value!).Method.DeclaringType?.DeclaringType?.Name != "OtlpConfigurationExtensions")
            {
                ResultOf(callback.Call("Invoke", context.Value));
            }
        }
    }

    private void Allocate(AspireObject endpoint, string host, int port)
    {
        Type type = TypeOf("AllocatedEndpoint");
        (string, object?)[] address =
            [("endpoint", endpoint.Value), ("address", host), ("port", port), ("targetPortExpression", endpoint["TargetPort"].Text)];
        if (FindType("KnownNetworkIdentifiers") is not { } networks)
        {
            endpoint.Set("AllocatedEndpoint", AspireObject.Create(type, address).Value);
            return;
        }

        // From Aspire 13 on, an endpoint has an address in each network.
        AspireObject all = endpoint["AllAllocatedEndpoints"];
        foreach (object? network in networks.GetFields().Select(static field => field.GetValue(null)))
        {
            object? allocated = AspireObject.Create(type, [.. address, ("bindingMode", null), ("networkID", network)]).Value;
            all.Call("TryAdd", network, AspireObject.Create(TypeOf("ValueSnapshot`1").MakeGenericType(type)).Value);
            all.Items.First(one => Equals(one["NetworkID"].Value, network))["Snapshot"].Call("SetValue", allocated);
        }
    }

    private Type TypeOf(string name) => FindType(name) ?? throw new TypeLoadException($"{_aspire.GetName()} has no type {name}");

    private Type? FindType(string name) =>
        _aspire.GetType($"Aspire.Hosting.ApplicationModel.{name}") ?? _aspire.GetType($"Aspire.Hosting.{name}");
}
