using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner;

/// <summary>Reports the flattened tree of exceptions that both versions of xunit use.</summary>
internal static class XunitFailure
{
    public static void Report(Session session, TestMethod? test, string?[] types, string?[] messages, string?[] stacks)
    {
        IEnumerable<string> inner = types.Zip(messages, static (type, message) => $" ---> {type}: {message}").Skip(1);
        session.Failed(test, types[0], string.Join('\n', inner.Prepend(messages[0])), string.Join('\n', Enumerable.Reverse(stacks)));
    }
}
