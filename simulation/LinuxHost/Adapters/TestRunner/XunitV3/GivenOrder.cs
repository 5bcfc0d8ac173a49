using Xunit.Sdk;
using Xunit.v3;

namespace SimGraph.TestRunner.XunitV3;

/// <summary>Keeps the order of a run wherever the author has not set an orderer.</summary>
internal sealed class GivenOrder : ITestCaseOrderer, ITestCollectionOrderer
{
    public static void Install(object? testAssembly)
    {
        if (testAssembly is null)
        {
            return;
        }

        XunitApi.Replace<ITestCaseOrderer?>(testAssembly, static own => own ?? new GivenOrder());
        XunitApi.Replace<ITestCollectionOrderer?>(testAssembly, static own => own ?? new GivenOrder());
        if (typeof(ITestCaseOrderer).Assembly.GetType("Xunit.v3.ITestMethodOrderer") is not null)
        {
            SinceVersion4.Install(testAssembly);
        }
    }

    IReadOnlyCollection<T> ITestCaseOrderer.OrderTestCases<T>(IReadOnlyCollection<T> testCases) => testCases;

    IReadOnlyCollection<T> ITestCollectionOrderer.OrderTestCollections<T>(IReadOnlyCollection<T> testCollections) => testCollections;

    // With an older xunit, the runtime cannot load a class that implements these interfaces, or compile a method that names them.
    private static class SinceVersion4
    {
        [System.Runtime.CompilerServices.MethodImpl(System.Runtime.CompilerServices.MethodImplOptions.NoInlining)]
        public static void Install(object testAssembly)
        {
            var orderer = new Orderer();
            XunitApi.Replace<ITestClassOrderer?>(testAssembly, own => own ?? orderer);
            XunitApi.Replace<ITestMethodOrderer?>(testAssembly, own => own ?? orderer);
        }

        private sealed class Orderer : ITestClassOrderer, ITestMethodOrderer
        {
            public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses)
                where T : notnull, ITestClass => testClasses;

            public IReadOnlyCollection<T?> OrderTestMethods<T>(IReadOnlyCollection<T?> testMethods)
                where T : notnull, ITestMethod => testMethods;
        }
    }
}
