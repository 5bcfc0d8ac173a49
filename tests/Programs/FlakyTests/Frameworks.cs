// Classes run in parallel under every framework. That is the default of xunit and TUnit.
#if NUNIT
[assembly: Parallelizable(ParallelScope.Fixtures)]
#elif MSTEST
[assembly: Parallelize(Scope = ExecutionScope.ClassLevel)]
#endif

namespace SimGraph.FlakyTests;

#if !MSTEST
/// <summary>Only MSTest needs an attribute on test classes.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class TestClassAttribute : Attribute;
#endif
