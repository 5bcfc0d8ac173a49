using System.Security;
using Microsoft.VisualStudio.TestPlatform.ObjectModel;
using Microsoft.VisualStudio.TestPlatform.ObjectModel.Adapter;
using Microsoft.VisualStudio.TestPlatform.ObjectModel.Logging;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner.MSTest;

/// <summary>Takes the place of VSTest: gives the adapter its settings, and receives its tests and results.</summary>
internal sealed class MSTestHost(Session session, bool isParallel) : IRunContext, IRunSettings, IFrameworkHandle, ITestCaseDiscoverySink
{
    private const string Thrown = " threw exception:";

    public List<TestCase> Discovered { get; } = [];

    public string SettingsXml => "<RunSettings><RunConfiguration><CollectSourceInformation>false</CollectSourceInformation>"
        + $"<DisableParallelization>{(isParallel ? "false" : "true")}</DisableParallelization></RunConfiguration>"
        + $"<TestRunParameters>{string.Concat(EngineSettings.Parameters.Select(ParameterXml))}</TestRunParameters>"
        + $"{SectionXml("MSTest")}{SectionXml("MSTestV2")}</RunSettings>";

    public IRunSettings RunSettings => this;

    public string TestRunDirectory => Path.Join(Path.GetTempPath(), "TestResults");

    public string? SolutionDirectory => null;

    public bool KeepAlive => false;

    public bool InIsolation => false;

    public bool IsDataCollectionEnabled => false;

    public bool IsBeingDebugged => false;

    public bool EnableShutdownAfterTestRun { get; set; }

    public static TestMethod MethodOf(TestCase testCase)
    {
        string name = testCase.FullyQualifiedName;

        // The name of a method in F# can contain dots.
        object? type = testCase.GetProperties().FirstOrDefault(static pair => pair.Key.Id == "MSTestDiscoverer.TestClassName").Value;
        int dot = type is string known && name.StartsWith($"{known}.", StringComparison.Ordinal) ? known.Length : name.LastIndexOf('.');
        return new TestMethod(name[..dot], name[(dot + 1)..]);
    }

    public void SendTestCase(TestCase discoveredTest) => Discovered.Add(discoveredTest);

    // The adapter initializes and cleans up classes and assemblies inside their first and last tests.
    public void RecordStart(TestCase testCase) => session.Began(MethodOf(testCase));

    public void RecordEnd(TestCase testCase, TestOutcome outcome) => session.Ended(MethodOf(testCase));

    public void RecordResult(TestResult testResult)
    {
        TestMethod test = MethodOf(testResult.TestCase);
        foreach (TestResultMessage output in testResult.Messages.Where(static output => output.Text is { Length: > 0 }))
        {
            session.Print(output.Text);
        }

        switch (testResult.Outcome)
        {
            case TestOutcome.Passed:
                session.Passed(test, testResult.TestCase.DisplayName);
                break;
            case TestOutcome.Skipped or TestOutcome.None:
                session.Skipped(test, testResult.ErrorMessage);
                break;
            default:
                (string? type, string? message) = ExceptionTypeName.Split(testResult.ErrorMessage?.Split(Thrown, 2)[^1].TrimStart(), ": ");
                session.Failed(test, type, type is null ? testResult.ErrorMessage : message, testResult.ErrorStackTrace);
                break;
        }
    }

    public void SendMessage(TestMessageLevel testMessageLevel, string message)
    {
        if (testMessageLevel == TestMessageLevel.Error)
        {
            session.Failed(null, null, message, null);
        }
        else if (testMessageLevel == TestMessageLevel.Warning)
        {
            session.Print(message);
        }
    }

    public void RecordAttachments(IList<AttachmentSet> attachmentSets)
    {
    }

    public ISettingsProvider? GetSettings(string? settingsName) => null;

    public ITestCaseFilterExpression? GetTestCaseFilter(
        IEnumerable<string>? supportedProperties, Func<string, TestProperty?> propertyProvider) => null;

    public int LaunchProcessWithDebuggerAttached(
        string filePath, string? workingDirectory, string? arguments, IDictionary<string, string?>? environmentVariables) =>
        throw new NotSupportedException();

    private static string ParameterXml(KeyValuePair<string, string> parameter) =>
        $"""<Parameter name="{SecurityElement.Escape(parameter.Key)}" value="{SecurityElement.Escape(parameter.Value)}" />""";

    private static string SectionXml(string path)
    {
        Dictionary<string, string> values = EngineSettings.Section(path);
        IEnumerable<string> children = values.Keys.Select(static key => key.Split('.')[0]).Distinct().Select(child =>
            values.TryGetValue(child, out string? value) ? $"<{child}>{SecurityElement.Escape(value)}</{child}>"
                : SectionXml($"{path}.{child}"));
        string name = path.Split('.')[^1];
        return values.Count == 0 ? string.Empty : $"<{name}>{string.Concat(children)}</{name}>";
    }
}
