extern alias V2;

using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

/// <summary>xunit orders the tests of a class after it has created the fixtures, so an orderer can select one then.</summary>
internal sealed class LateOrder : V2::Xunit.Sdk.ITestCaseOrderer
{
    /// <summary>Returns the attribute that names this orderer; null for any other type of attribute.</summary>
    public static IAttributeInfo? AttributeFor(string type) =>
        type == typeof(V2::Xunit.TestCaseOrdererAttribute).AssemblyQualifiedName ? new Declaration() : null;

    public IEnumerable<T> OrderTestCases<T>(IEnumerable<T> testCases)
        where T : ITestCase
    {
        List<T> all = [.. testCases];
        string method = ((SelectedType)all[0].TestMethod.TestClass.Class).SelectMethod!();
        return all.FindAll(one => one.TestMethod.Method.Name == method);
    }

    private sealed class Declaration : IAttributeInfo
    {
        public IEnumerable<object> GetConstructorArguments() => [typeof(LateOrder).FullName!, typeof(LateOrder).Assembly.GetName().Name!];

        public IEnumerable<IAttributeInfo> GetCustomAttributes(string assemblyQualifiedAttributeTypeName) => [];

        public T GetNamedArgument<T>(string argumentName) => throw new ArgumentException($"The attribute has no {argumentName}.");
    }
}
