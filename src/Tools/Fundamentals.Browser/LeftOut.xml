<!-- What nothing here asks for, though it looks to the linker as if something did. -->
<linker>
  <!-- For the F# compiler alone. -->
  <assembly fullname="DynamicObj">
    <resource name="FSharpOptimizationCompressedData.DynamicObj" action="remove" />
    <resource name="FSharpOptimizationCompressedDataB.DynamicObj" action="remove" />
    <resource name="FSharpSignatureCompressedData.DynamicObj" action="remove" />
    <resource name="FSharpSignatureCompressedDataB.DynamicObj" action="remove" />
  </assembly>
  <assembly fullname="Fable.Core">
    <resource name="FSharpOptimizationCompressedData.Fable.Core" action="remove" />
    <resource name="FSharpOptimizationCompressedDataB.Fable.Core" action="remove" />
    <resource name="FSharpSignatureCompressedData.Fable.Core" action="remove" />
    <resource name="FSharpSignatureCompressedDataB.Fable.Core" action="remove" />
  </assembly>
  <assembly fullname="FSharp.Core">
    <resource name="FSharpOptimizationCompressedData.FSharp.Core" action="remove" />
    <resource name="FSharpOptimizationCompressedDataB.FSharp.Core" action="remove" />
    <resource name="FSharpSignatureCompressedData.FSharp.Core" action="remove" />
    <resource name="FSharpSignatureCompressedDataB.FSharp.Core" action="remove" />
  </assembly>
  <assembly fullname="Giraffe.ViewEngine">
    <resource name="FSharpOptimizationData.Giraffe.ViewEngine" action="remove" />
    <resource name="FSharpSignatureData.Giraffe.ViewEngine" action="remove" />
  </assembly>
  <assembly fullname="Plotly.NET">
    <resource name="FSharpOptimizationCompressedData.Plotly.NET" action="remove" />
    <resource name="FSharpOptimizationCompressedDataB.Plotly.NET" action="remove" />
    <resource name="FSharpSignatureCompressedData.Plotly.NET" action="remove" />
    <resource name="FSharpSignatureCompressedDataB.Plotly.NET" action="remove" />
    <!-- The page draws, and has its own. -->
    <resource name="Plotly.NET.plotly-2.28.0.min.js" action="remove" />
  </assembly>
  <!-- Source files in old encodings, and documentation comments: with them go a megabyte of tables and the libraries for XML. -->
  <assembly fullname="Microsoft.CodeAnalysis">
    <type fullname="Microsoft.CodeAnalysis.Text.EncodedStringText">
      <method signature="System.Void .cctor()" body="stub" />
    </type>
  </assembly>
  <assembly fullname="Microsoft.CodeAnalysis.CSharp">
    <!-- The tree of operations, which only analyzers other than ours ask for. -->
    <type fullname="Microsoft.CodeAnalysis.CSharp.CSharpSemanticModel">
      <method signature="Microsoft.CodeAnalysis.IOperation GetOperationCore(Microsoft.CodeAnalysis.SyntaxNode,System.Threading.CancellationToken)" body="remove" />
    </type>
    <type fullname="Microsoft.CodeAnalysis.CSharp.DocumentationCommentCompiler">
      <method signature="System.Void WriteDocumentationCommentXml(Microsoft.CodeAnalysis.CSharp.CSharpCompilation,System.String,System.IO.Stream,Microsoft.CodeAnalysis.CSharp.BindingDiagnosticBag,System.Threading.CancellationToken,Microsoft.CodeAnalysis.SyntaxTree,System.Nullable`1&lt;Microsoft.CodeAnalysis.Text.TextSpan&gt;)" body="stub" />
      <method signature="System.String GetDocumentationCommentXml(Microsoft.CodeAnalysis.CSharp.Symbol,System.Boolean,System.Threading.CancellationToken)" body="stub" />
    </type>
  </assembly>
  <!-- XML and database tables, as JSON and in a notebook. -->
  <assembly fullname="System.Data.Common">
    <resource name="FxResources.System.Data.Common.SR.resources" action="remove" />
  </assembly>
  <assembly fullname="System.Private.Xml">
    <resource name="FxResources.System.Private.Xml.SR.resources" action="remove" />
  </assembly>
  <assembly fullname="Newtonsoft.Json">
    <type fullname="Newtonsoft.Json.Converters.BinaryConverter">
      <method signature="System.Void WriteJson(Newtonsoft.Json.JsonWriter,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Byte[] GetByteArray(System.Object)" body="stub" />
      <method signature="System.Object ReadJson(Newtonsoft.Json.JsonReader,System.Type,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Boolean CanConvert(System.Type)" body="stub" value="false" />
    </type>
    <type fullname="Newtonsoft.Json.Converters.DataSetConverter">
      <method signature="System.Void WriteJson(Newtonsoft.Json.JsonWriter,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Object ReadJson(Newtonsoft.Json.JsonReader,System.Type,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Boolean CanConvert(System.Type)" body="stub" value="false" />
    </type>
    <type fullname="Newtonsoft.Json.Converters.XmlNodeConverter">
      <method signature="System.Void WriteJson(Newtonsoft.Json.JsonWriter,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Object ReadJson(Newtonsoft.Json.JsonReader,System.Type,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Boolean CanConvert(System.Type)" body="stub" value="false" />
    </type>
    <type fullname="Newtonsoft.Json.Converters.DataTableConverter">
      <method signature="System.Void WriteJson(Newtonsoft.Json.JsonWriter,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Object ReadJson(Newtonsoft.Json.JsonReader,System.Type,System.Object,Newtonsoft.Json.JsonSerializer)" body="stub" />
      <method signature="System.Boolean CanConvert(System.Type)" body="stub" value="false" />
    </type>
  </assembly>
  <assembly fullname="Fundamentals.Notebooks">
    <type fullname="Fundamentals.Notebooks.Display.DataRows">
      <method signature="System.Boolean Concerns(System.Type)" body="stub" value="false" />
      <method signature="System.Boolean IsTable(System.Type)" body="stub" value="false" />
      <method signature="System.Collections.ICollection Of(System.Object)" body="stub" />
      <method signature="System.Collections.Generic.List`1&lt;Fundamentals.Notebooks.Display.Column&gt; Columns(System.Object,System.Func`2&lt;System.Type,System.Boolean&gt;)" body="stub" />
    </type>
  </assembly>
  <!-- The way to SQLite's native code. -->
  <assembly fullname="Fundamentals.Integrations">
    <type fullname="Fundamentals.Integrations.NativeConnection">
      <method signature="System.Void .ctor(System.String)" body="remove" />
      <method signature="System.ValueTuple`2&lt;System.Int32,System.Object&gt; Run(System.String,System.Object[])" body="remove" />
    </type>
  </assembly>
</linker>
