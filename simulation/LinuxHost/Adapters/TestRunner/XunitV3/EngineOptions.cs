using Xunit.Sdk;

namespace SimGraph.TestRunner.XunitV3;

internal sealed class EngineOptions : ITestFrameworkDiscoveryOptions, ITestFrameworkExecutionOptions
{
    private readonly Dictionary<string, object?> _values = [];

    public TValue? GetValue<TValue>(string name) => _values.GetValueOrDefault(name) is TValue value ? value : default;

    public void SetValue<TValue>(string name, TValue value) => _values[name] = value;

    // xunit needs this only to send options to another process.
    public string ToJson() => "{}";
}
