<Solution>
  <Project Path="Incidents/Incidents.csproj" />
  <Project Path="Shop/Shop.csproj" />
  <Project Path="StandIns/StandIns.csproj" />
</Solution>
