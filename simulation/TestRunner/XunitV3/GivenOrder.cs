using Xunit.Sdk;
using Xunit.v3;

namespace SimGraph.TestRunner.XunitV3;

/// <summary>Keeps the order of a run wherever the author has not set an orderer.</summary>
/// <param name="selectMethod">See <see cref="Session.SelectMethod"/>. xunit orders the methods of a class after its fixtures.</param>
internal sealed class GivenOrder(Func<string>? selectMethod) : ITestCaseOrderer, ITestCollectionOrderer
{
    public static void Install(object? testAssembly, Func<string>? selectMethod)
    {
        if (testAssembly is null)
        {
            return;
        }

        bool ordersMethods = typeof(ITestCaseOrderer).Assembly.GetType("Xunit.v3.ITestMethodOrderer") is not null;
        var orderer = new GivenOrder(ordersMethods ? null : selectMethod);
        Members.Replace<ITestCaseOrderer?>(testAssembly, own => own ?? orderer);
        Members.Replace<ITestCollectionOrderer?>(testAssembly, own => own ?? orderer);
        if (ordersMethods)
        {
            SinceVersion4.Install(testAssembly, selectMethod);
        }
    }

    IReadOnlyCollection<T> ITestCaseOrderer.OrderTestCases<T>(IReadOnlyCollection<T> testCases) =>
        selectMethod?.Invoke() is { } name ? [.. testCases.Where(one => MessageSink.MethodOf(one).Method == name)] : testCases;

    IReadOnlyCollection<T> ITestCollectionOrderer.OrderTestCollections<T>(IReadOnlyCollection<T> testCollections) => testCollections;

    // With an older xunit, the runtime cannot load a class that implements these interfaces, or compile a method that names them.
    private static class SinceVersion4
    {
        [System.Runtime.CompilerServices.MethodImpl(System.Runtime.CompilerServices.MethodImplOptions.NoInlining)]
        public static void Install(object testAssembly, Func<string>? selectMethod)
        {
            var orderer = new Orderer(selectMethod);
            Members.Replace<ITestClassOrderer?>(testAssembly, own => own ?? orderer);
            Members.Replace<ITestMethodOrderer?>(testAssembly, own => own ?? orderer);
        }

        private sealed class Orderer(Func<string>? selectMethod) : ITestClassOrderer, ITestMethodOrderer
        {
            public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses)
                where T : notnull, ITestClass => testClasses;

            public IReadOnlyCollection<T?> OrderTestMethods<T>(IReadOnlyCollection<T?> testMethods)
                where T : notnull, ITestMethod =>
                selectMethod?.Invoke() is { } name ? [.. testMethods.Where(one => one?.MethodName == name)] : testMethods;
        }
    }
}
